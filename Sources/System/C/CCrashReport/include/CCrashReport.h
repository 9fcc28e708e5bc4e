#pragma once

/// Has signals that end this process for a fault leave a report first, in a new folder of `folder`.
///
/// - facts: members of the report's JSON object that are known before, each followed by a comma.
/// - log: the file that is told of the signal too; may be null.
///
/// Call it once. The texts must stay where they are.
void crash_report_install(const char *folder, const char *facts, const char *log);
