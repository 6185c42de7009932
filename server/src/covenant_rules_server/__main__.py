"""`python -m covenant_rules_server`."""

from covenant_rules_server.command import main

if __name__ == "__main__":
    main()
