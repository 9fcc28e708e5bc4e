import ArgumentParser

/// A command that uses the options that may appear anywhere on the command line.
protocol ConfiguredCommand: ParsableCommand {
    var settings: StoreSettings { get set }
}

/// A command that works on one store.
protocol StoreCommand: ConfiguredCommand {
    associatedtype Operand: StoreOperand

    var operand: Operand { get set }
}

extension StoreCommand {
    var store: StoreArgument { StoreArgument(path: operand.path, settings: settings) }

    var settings: StoreSettings {
        get { operand.settings }
        set { operand.settings = newValue }
    }

    /// A command that ignored `--at` would act on the present state. For a backup, the command itself explains what to do.
    func refuseOptionsOfBackups() throws {
        guard !Operand.acceptsBackups, !store.isBackup, let option = settings.archives.givenOption else {
            return
        }
        throw ValidationError(
            "'\(Self._commandName)' works only on a monitor's store, and does not take \(option)")
    }
}
