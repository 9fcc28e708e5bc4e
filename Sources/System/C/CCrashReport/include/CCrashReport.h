#pragma once

/// Installs handlers for fatal signals that write a crash report to a new subdirectory of `folder`.
///
/// - facts: members of the report's JSON object that are known in advance, each followed by a comma.
/// - log: the path of a log file that also records the signal; may be null.
///
/// Call this function once. The strings are not copied, and must remain valid.
void crash_report_install(const char *folder, const char *facts, const char *log);

/// Lets the process dump core again, which Linux forbids after a change of user or group.
void crash_report_allow_core_dumps(void);
