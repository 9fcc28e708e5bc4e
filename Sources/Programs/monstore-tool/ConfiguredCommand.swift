import ArgumentParser

/// A command that uses the options that may appear anywhere on the command line.
protocol ConfiguredCommand: ParsableCommand {
    var settings: StoreSettings { get set }
}

/// A command that works on one store.
protocol StoreCommand: ConfiguredCommand {
    var store: StoreArgument { get set }
}

extension StoreCommand {
    var settings: StoreSettings {
        get { store.settings }
        set { store.settings = newValue }
    }
}
