"""What the stored acts amount to. Nothing here writes."""
