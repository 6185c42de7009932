"""What keeps the files and programs of earlier releases working; loaded on demand, never by the engine."""
