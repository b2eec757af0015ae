import os
import threading
import time
from collections.abc import Callable


class Threads:
    """The background work of one client in one process."""

    def __init__(self) -> None:
        self._pid = os.getpid()
        self.is_stopped = False

    def repeat(self, step: Callable[[], float | None]) -> None:
        """Runs a step on a new thread, again and again. The step returns the pause in seconds, or None to end."""

        def run() -> None:
            # Under gevent these threads are greenlets, which live on in a forked child.
            while not self.is_stopped and os.getpid() == self._pid and (pause := step()) is not None:
                time.sleep(pause)

        threading.Thread(target=run, name="evenkeel-client", daemon=True).start()
