#!/usr/bin/env python3
"""The web page in a real browser: the stories of all files *_stories.py.

    tests/e2e/run page_test [journey_stories | Journey | Journey.test_nothing_to_pay]

Screenshots and logs go to $SLUICE_TEST_OUTPUT, by default build/test-output/browser."""
import importlib
import pathlib
import unittest

import webdriver
from page_case import World, main


def stories():
    """Each module of stories and each of its test classes, by name."""
    for file in sorted(pathlib.Path(__file__).parent.glob("*_stories.py")):
        module = importlib.import_module(file.stem)
        yield file.stem, module
        for name, value in vars(module).items():
            if isinstance(value, type) and issubclass(value, unittest.TestCase) and value.__module__ == file.stem:
                yield name, value


if __name__ == "__main__":
    for name, value in stories():
        assert globals().setdefault(name, value) is value, f"two classes of stories are named {name}"
    World.options = ("--trusted-proxy", "127.0.0.1")  # so that a story can give the browser another address
    main(webdriver.missing())
