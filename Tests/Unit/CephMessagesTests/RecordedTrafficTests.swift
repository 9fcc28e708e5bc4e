import CephEncoding
import CephMessages
import Foundation
import NIOCore
import TestSupport
import Testing

/// Tests with messages recorded between programs of Ceph 16.2.15 (`TYPE/FILE`), Ceph's description of each
/// (`printed.txt`), and its encodings for older peers if they differ (`older/RELEASE/TYPE/FILE`).
/// `MESSAGE_RECORDINGS` names a directory with more recordings.
@Suite struct RecordedTrafficTests {
    static let root =
        ProcessInfo.processInfo.environment["MESSAGE_RECORDINGS"] ?? "\(Fixtures.directory)/messages"

    /// The feature bits of older programs.
    static let releases: [String: CephFeatures] = [
        "nautilus": .nautilus,
        "mimic": CephFeatures(rawValue: 0x3ffd_dff8_ffa4_fffb),
        "jewel": CephFeatures(rawValue: 0x07fd_dff8_ee84_bffb),
        "kernel": CephFeatures(rawValue: 0x0001_06b8_4a84_2a42),
        "argonaut": CephFeatures(rawValue: 0x01ff_dfff),
        "oldest": CephFeatures(rawValue: 0x240),
    ]

    /// Every message in the directory, with its relative path.
    static func messages(in directory: String = "recorded") throws -> [(path: String, message: FramedMessage)]
    {
        try files(in: "\(root)/\(directory)").flatMap { type in
            try files(in: "\(root)/\(directory)/\(type)").map { file in
                (
                    "\(type)/\(file)",
                    try FramedMessage(ByteBuffer(file: "\(root)/\(directory)/\(type)/\(file)"))
                )
            }
        }
    }

    @Test func `Messages are read to their last byte`() throws {
        for (path, framed) in try Self.messages() {
            #expect(throws: Never.self, "\(path)") { _ = try framed.decode() }
            #expect(try framed.bytesLeftBehind() == 0, "\(path)")
        }
    }

    @Test func `Messages re-encode to the same bytes`() throws {
        for (path, framed) in try Self.messages() {
            let message = try framed.decode()
            let (front, version) = message.encodedPayload()
            #expect(front == framed.front, "\(path): \(message)")
            #expect(version == framed.versions, "\(path)")
            #expect(message.data == framed.data, "\(path)")
        }
    }

    @Test func `Messages are printed as Ceph prints them`() throws {
        let printed = try PrintedTexts("\(Self.root)/printed.txt")
        for (path, framed) in try Self.messages() {
            let embedded = EmbeddedMessage(try framed.envelope())
            let expected = try #require(printed[path], "\(path)")
            let text = "\(embedded)".replacingOccurrences(of: "\n", with: " ")
            #expect(text == expected, "\(path)")
        }
    }

    @Test(arguments: releases.keys.sorted())
    func `Older peers get the same encoding as from Ceph`(_ release: String) throws {
        let features = try #require(Self.releases[release])
        for (path, framed) in try Self.messages() {
            let message = try framed.decode()
            // The fixtures keep the messages inside MRoute unchanged, which Ceph does not do on the wire.
            guard !(message is MRoute) else { continue }
            // None of these releases has gateways.
            guard !(message is MNVMeofGwMap) else { continue }
            let older = "\(Self.root)/older/\(release)/\(path)"
            let expected =
                FileManager.default.fileExists(atPath: older)
                ? try FramedMessage(ByteBuffer(file: older)) : framed
            let (front, version) = message.encodedPayload(features: features)
            #expect(front == expected.front, "\(path): \(message)")
            #expect(version == expected.versions, "\(path)")
        }
    }
}
