"""What a fresh process imports."""

import subprocess
import sys


def loaded_by(statement):
    """Return the modules that a fresh process has loaded after *statement*."""
    program = f"import sys; {statement}; print(' '.join(sys.modules))"
    done = subprocess.run([sys.executable, "-c", program], capture_output=True, text=True, check=True)
    return set(done.stdout.split())
