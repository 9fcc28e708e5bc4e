import CephEncoding
import CephPlacement

/// Instructs an OSD older than Mimic to create PGs (src/messages/MOSDPGCreate.h).
package struct MOSDPGCreate: CephMessage, Equatable {
    package static let type = MessageType.osdPGCreate
    package static let headVersion: UInt16 = 3
    package static let compatVersion: UInt16 = 3
    package static let access = MessageAccess.nobody

    /// `pg_create_t`
    package struct Creation: Hashable, Sendable {
        /// The epoch in which the PG was created.
        package var created: UInt32
        /// The parent PG and the number of split bits, for a PG created by splitting. No longer used.
        package var parent: PGID
        package var splitBits: Int32

        package init(created: UInt32 = 0, parent: PGID = PGID(), splitBits: Int32 = 0) {
            self.created = created
            self.parent = parent
            self.splitBits = splitBits
        }
    }

    /// The osdmap epoch of the request.
    package var epoch: UInt64
    package var pgs: CephMap<PGID, Creation>
    package var creationTimes: CephMap<PGID, UTime>

    package init(
        epoch: UInt64 = 0, pgs: CephMap<PGID, Creation> = [:], creationTimes: CephMap<PGID, UTime> = [:]
    ) {
        self.epoch = epoch
        self.pgs = pgs
        self.creationTimes = creationTimes
    }
}

extension MOSDPGCreate {
    package init(from decoder: inout CephDecoder, version: UInt16) throws {
        epoch = try decoder.decode("epoch")
        pgs = try decoder.decode("mkpg")
        creationTimes = version >= 3 ? try decoder.decode("ctimes") : [:]
    }

    package func encodePayload(into encoder: inout CephEncoder) -> MessageVersion {
        encoder.integer(epoch)
        encoder.encode(pgs)
        encoder.encode(creationTimes)
        return Self.current
    }
}

extension MOSDPGCreate: CustomStringConvertible {
    package var description: String {
        "osd_pg_create(e\(epoch)" + pgs.map { " \($0.key):\($0.value.created)" }.joined() + ")"
    }
}

extension MOSDPGCreate.Creation: CephCodable {
    package init(from decoder: inout CephDecoder) throws {
        self = try decoder.versioned(upTo: 1, named: "pg_create_t") { _, body in
            Self(
                created: try body.decode("created"), parent: try body.decode("parent"),
                splitBits: try body.decode("split_bits"))
        }
    }

    package func encode(into encoder: inout CephEncoder) {
        encoder.versioned(1, compatible: 1) { body in
            body.integer(created)
            body.encode(parent)
            body.integer(splitBits)
        }
    }
}
