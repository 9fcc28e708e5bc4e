// Waiting and concurrency in the scenarios, which all run on the main actor.

@MainActor func waitUntil(_ condition: () throws -> Bool) async throws {
    while try !condition() { try await Task.sleep(for: .milliseconds(50)) }
}

@MainActor func after(seconds: Double, _ action: @escaping @MainActor () -> Void) {
    Task {
        try await Task.sleep(for: .seconds(seconds))
        action()
    }
}

/// Runs `action` for all items, for at most `width` at a time.
@MainActor func concurrently<Item: Sendable>(
    _ items: some Sequence<Item>, width: Int = .max,
    _ action: @escaping @MainActor (Item) async throws -> Void
) async throws {
    try await withThrowingTaskGroup(of: Void.self) { group in
        for (index, item) in items.enumerated() {
            if index >= width { try await group.next() }
            group.addTask { try await action(item) }
        }
        for try await _ in group {}
    }
}
