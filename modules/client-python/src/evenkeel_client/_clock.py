import time

_offset = (time.time() - time.monotonic(), 0.0)


def clock() -> float:
    """Monotonic seconds that include the time in which the machine was suspended. Only the wall clock shows that."""
    global _offset
    now = time.monotonic()
    offset = time.time() - now
    last, suspended = _offset
    if abs(offset - last) > 1:
        suspended += max(0, offset - last)
        _offset = (offset, suspended)
    return now + suspended
