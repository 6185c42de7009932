"""Everything that writes, each as one transaction."""
