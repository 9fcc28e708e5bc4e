import NIOCore
import NIOPosix

/// Runs blocking work on a thread of its own, which is abandoned after the time limit: a disk or a name server may never reply.
func blocking<T: Sendable>(atMost limit: TimeAmount, _ work: @escaping @Sendable () -> T) async -> T? {
    let (loop, pool) = (MultiThreadedEventLoopGroup.singleton.next(), NIOThreadPool(numberOfThreads: 1))
    let result = loop.makePromise(of: T?.self)
    pool.start()
    pool.submit { _ in
        result.succeed(work())
        pool.shutdownGracefully { _ in }
    }
    loop.scheduleTask(in: limit) { result.succeed(nil) }
    return try? await result.futureResult.get()
}

extension Array where Element: Sendable {
    /// Transforms all elements at once, so that their timeouts do not add up.
    func mapConcurrently<T: Sendable>(_ transform: @escaping @Sendable (Element) async -> T) async -> [T] {
        var results: [T] = []
        for task in map({ element in Task { await transform(element) } }) { results.append(await task.value) }
        return results
    }
}
