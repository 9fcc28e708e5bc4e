// The part of the engines' file layers that LevelDB and RocksDB share: both write the same log format.
#pragma once

#include <stdint.h>

#ifdef __cplusplus
extern "C" {
#endif

/// Returns the number of the log to which this thread has last appended, and forgets it; 0 if there is none.
uint64_t write_ahead_log_take_last_number(void);

#ifdef __cplusplus
}

#include <mutex>
#include <string>

/// Follows the end of a write-ahead log that an engine writes, and pads the log's last block with zeros.
///
/// A sync that has changed a file's size must also commit the file system's journal, which takes longer than the write.
/// Records that replace zeros change no size, so only one sync per block pays for the journal.
///
/// The padding never extends beyond the current block of 32 KiB. After a power loss, the sectors of an unsynced write
/// may be present in any combination. Both engines ignore the rest of a block after zeros or a bad record, but they can
/// resume at the next block, and `ceph-mon` would then replay a write without its predecessor. A later block is therefore
/// always appended, so that the file system publishes it only after its data, as it does in Ceph's own logs.
class LogEnd {
public:
    /// Whether `path` is the name of a write-ahead log.
    static bool isLog(const std::string &path);

    /// The engine has just opened the log at `path`, and writes from its start.
    explicit LogEnd(const std::string &path);
    ~LogEnd();

    /// Must be called before the engine appends `count` bytes.
    void willAppend(size_t count);

    /// Must be called before the engine syncs. A failure only makes later syncs slower, so it is not reported.
    void willSync();

    /// Removes the padding of a log that is complete.
    void trim();

private:
    const uint64_t number;
    /// The log, or -1 if padding does not help on its file system.
    const int descriptor;
    /// RocksDB may sync on one thread while another appends, and zeros must never replace a record.
    std::mutex lock;
    uint64_t end = 0;
    uint64_t syncedEnd = 0;
    uint64_t paddedEnd = 0;
};
#endif
