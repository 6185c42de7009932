"""Results as people read them: a sentence for each criterion, and numbers that add up as printed."""
