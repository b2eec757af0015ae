"""A Django project around the recipe. ApplicationsClientIT also runs it with real clusters."""
