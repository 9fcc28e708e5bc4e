extension CheckReport {
    /// Combines findings about the files of an archive with the report on one of its states.
    /// - Parameter state: nil if no state can be read.
    package init(_ files: [Finding], with state: CheckReport?) {
        let all = files + (state?.findings ?? [])
        self.init(
            findings: Finding.Severity.allCases.flatMap { severity in all.filter { $0.severity == severity }
            },
            dropped: state?.dropped ?? 0, keys: state?.keys ?? 0, values: state?.values ?? 0,
            services: state?.services ?? 0)
    }
}
