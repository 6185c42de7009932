"""The generated covenant as other tools would score it. None of them checks a cell or explains a point."""
