"""tests-ran.py [--may-abort] FOLDER STAMP ARGUMENT...

Fails unless each class and each method that Maven's arguments name with -Dtest or -Dit.test has run. It reads the reports
under FOLDER that are newer than the file STAMP. A skipped or aborted test has not run, except with --may-abort.
"""

import re
import sys
from fnmatch import fnmatchcase
from pathlib import Path
from xml.etree import ElementTree


def named(arguments):
    """Yields the patterns of a class and a method. As in Maven, the last value of a property counts."""
    properties = dict(argument.split("=", 1) for argument in arguments if "=" in argument)
    for name in ("-Dtest", "-Dit.test"):
        for pattern in properties.get(name, "none").split(","):
            if pattern != "none" and not pattern.startswith("!"):
                classes, _, methods = pattern.partition("#")
                for method in methods.split("+"):
                    yield classes.partition("$")[0].replace("**/", "").replace("/", "."), method or "*"


def reported(folder, stamp, may_abort):
    """Yields the class and the method of each test. A nested class counts for the class around it."""
    for report in folder.rglob("TEST-*.xml"):
        if report.stat().st_mtime_ns > stamp.stat().st_mtime_ns:
            for case in ElementTree.parse(report).iter("testcase"):
                if may_abort or case.find("skipped") is None:
                    yield "." + re.split(r"[$\[]", case.get("classname", ""))[0], case.get("name", "").split("(")[0]


def main(arguments):
    may_abort = arguments[0] == "--may-abort"
    folder, stamp, *options = arguments[1:] if may_abort else arguments
    tests = set(reported(Path(folder), Path(stamp), may_abort))
    missing = [
        f"{classes}#{methods}"
        for classes, methods in named(options)
        if not any(fnmatchcase(name, "*." + classes) and fnmatchcase(method, methods) for name, method in tests)
    ]
    if missing:
        sys.exit(f"FAILED: these tests did not run in [{folder}]: {', '.join(missing)}."
                 " Check their names, modules and tags, and the conditions that skip them")


main(sys.argv[1:])
