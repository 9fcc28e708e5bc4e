import FoundationEssentials
import SystemSupport

/// Identifies the disks that hold a directory (src/common/blkdev.cc).
package enum HostDisks {
    /// Returns the metadata fields `devices`, `device_ids` and `device_paths`: lists of names, of `name=id`,
    /// and of `name=path`.
    static func metadata(of directory: String, root: String = "") -> [String: String] {
        guard let link = deviceLink(of: directory) else { return [:] }
        let disks = wholeDisks(at: root + link).sorted()
        let ids = disks.compactMap { disk in identity(of: disk, root).map { "\(disk)=\($0)" } }
        let paths = disks.compactMap { disk in path(of: disk, root).map { "\(disk)=\($0)" } }
        return [
            "devices": disks.joined(separator: ","), "device_ids": ids.joined(separator: ","),
            "device_paths": paths.joined(separator: ","),
        ]
    }

    /// The kernel's name of the device that holds a directory, such as "sda2".
    package static func blockDevice(of directory: String) -> String? {
        deviceLink(of: directory).map { URL(fileURLWithPath: $0).resolvingSymlinksInPath().lastPathComponent }
    }

    private static func deviceLink(of directory: String) -> String? {
        guard let device = try? FileStatus(of: directory).identity.device else { return nil }
        // Splits the device number like glibc's major() and minor().
        let major = device >> 8 & 0xfff | device >> 32 & ~0xfff
        let minor = device & 0xff | device >> 12 & ~0xff
        return "/sys/dev/block/\(major):\(minor)"
    }

    /// The disk of a partition, or the disks that a mapped device consists of.
    private static func wholeDisks(at link: String, depth: Int = 0) -> Set<String> {
        let device = URL(fileURLWithPath: link).resolvingSymlinksInPath()
        guard depth < 8, FileSystem.exists(device.path) else { return [] }
        if FileSystem.exists("\(device.path)/partition") {
            return [device.deletingLastPathComponent().lastPathComponent]
        }
        let parts = (try? FileSystem.names(in: "\(device.path)/slaves")) ?? []
        guard !parts.isEmpty else { return [device.lastPathComponent] }
        return parts.reduce(into: []) {
            $0.formUnion(wholeDisks(at: "\(device.path)/slaves/\($1)", depth: depth + 1))
        }
    }

    /// Vendor, model and serial number, if udev knows them.
    private static func identity(of disk: String, _ root: String) -> String? {
        guard let number = text("\(root)/sys/block/\(disk)/dev"),
            let known = text("\(root)/run/udev/data/b\(number)")
        else { return nil }
        var fields: [String: String] = [:]
        for line in known.split(separator: "\n") where line.hasPrefix("E:") {
            let pair = line.dropFirst(2).split(separator: "=", maxSplits: 1)
            if pair.count == 2 { fields[String(pair[0])] = String(pair[1]) }
        }
        func field(_ name: String) -> String? { fields["ID_\(name)"].flatMap { $0.isEmpty ? nil : $0 } }
        var identity = field("SERIAL")
        if let vendor = field("VENDOR"), let model = field("MODEL"), let serial = field("SCSI_SERIAL") {
            identity = "\(vendor)_\(model)_\(serial)"
        } else if let model = field("MODEL"), let serial = field("SERIAL_SHORT") {
            identity = "\(model)_\(serial)"
        } else if let serial = identity, serial.hasPrefix("MTFD") {
            identity = "Micron_\(serial)"
        }
        return identity?.replacing(" ", with: "_")
    }

    private static func path(of disk: String, _ root: String) -> String? {
        let directory = "\(root)/dev/disk/by-path"
        let names = (try? FileSystem.names(in: directory)) ?? []
        return names.sorted().map { "\(directory)/\($0)" }.first {
            URL(fileURLWithPath: $0).resolvingSymlinksInPath().lastPathComponent == disk
        }
    }

    private static func text(_ file: String) -> String? {
        FileSystem.text(of: file)?.trimmed(\.isWhitespace)
    }
}
