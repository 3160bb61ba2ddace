package org.bolabaden.outrider.support.files;

/** A stage that has no thread of its own to repeat a write that the disk has refused. */
public interface FailedWriteRetrier {

    /** Returns true if the last write failed. It never blocks, and any thread may call it. */
    boolean hasFailedWrite();

    /** Writes again if the last write failed. It may wait for the disk. */
    void retryFailedWrite();
}
