"""The decisions of the blocking and the async client. No I/O and no clock: time is an argument, in seconds."""
