import NIOCore

/// The config keys in which the options and their history are stored.
protocol ConfigKeyStore: WriteableService {
    func stored(beginningWith prefix: String) throws -> [(key: String, value: ByteBuffer)]
    func set(_ key: String, to value: ByteBuffer)
    func erase(_ key: String)
}

extension KeyValueService: ConfigKeyStore {}
