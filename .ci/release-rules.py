"""Checks a deployed release against Maven Central's requirements, and its BOM, SBOMs and module names.

Usage: release-rules.py FOLDER VERSION. The keyring of gpg must have the public key of the signatures.
"""

import hashlib
import json
import os
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree
from zipfile import ZipFile

# The flatten plugin writes no namespace where it keeps comments.
POM = {"": "*"}
REQUIRED = """groupId artifactId version name description url licenses/license/name licenses/license/url
    developers/developer/name developers/developer/email scm/connection scm/developerConnection scm/url""".split()
WITHOUT_CODE = "tidemark-libraries-"
group = Path(sys.argv[1], "io", "tidemark")
version = sys.argv[2]
problems = []


def require(condition, file, problem):
    if not condition:
        problems.append(f"{file.name}: {problem}")
    return condition


def file_of(artifact, suffix):
    return group / artifact / version / f"{artifact}-{version}{suffix}"


def check_signature_and_checksums(file):
    gpg = subprocess.run(["gpg", "--verify", f"{file}.asc", file], capture_output=True)
    require(gpg.returncode == 0, file, "has no valid signature")
    for algorithm in ("md5", "sha1"):
        stored = Path(f"{file}.{algorithm}")
        actual = hashlib.new(algorithm, file.read_bytes()).hexdigest()
        require(stored.exists() and stored.read_text().strip() == actual, file, f"has no correct {algorithm}")


def check_pom(file):
    pom = ElementTree.parse(file)
    for path in REQUIRED:
        require(pom.findtext(path, namespaces=POM), file, f"lacks {path}")
    for text in ("${", "SNAPSHOT", "<parent>", "<repositories>"):
        require(text not in file.read_text().replace("${project.version}", version), file, f"contains {text}")
    for name in pom.iterfind(".//dependency[groupId='io.tidemark']/artifactId", POM):
        require(file_of(name.text, ".jar").exists(), file, f"needs {name.text}, which is not published")
    if file.with_suffix(".module").exists():
        require("published-with-gradle-metadata" in file.read_text(), file, "does not point Gradle to its module metadata")
        variant = json.loads(file.with_suffix(".module").read_bytes())["variants"][0]
        for_gradle = {each["module"]: each["version"]["prefers"] for each in variant["dependencies"]}
        for_maven = {each.find("artifactId", POM).text: each.find("version", POM).text for each in pom.iterfind(".//dependency", POM)}
        require(for_gradle == for_maven, file, f"has {for_maven}, but its module metadata has {for_gradle}")


def check_jars(artifact):
    for suffix, content in ((".jar", ".class"), ("-sources.jar", ".java"), ("-javadoc.jar", "package-summary.html")):
        jar = file_of(artifact, suffix)
        if require(jar.exists(), jar, "is missing"):
            expected = "README.md" if artifact.startswith(WITHOUT_CODE) else content
            require(any(name.endswith(expected) for name in ZipFile(jar).namelist()), jar, f"contains no {expected}")
    jar = file_of(artifact, ".jar")
    foreign = [name for name in ZipFile(jar).namelist() if name.endswith(".class") and not name.startswith("io/tidemark/")]
    require(not foreign, jar, f"has classes that are not relocated, such as {foreign[:3]}")
    require("META-INF/LICENSE" in ZipFile(jar).namelist(), jar, "contains no license")
    require(b"Automatic-Module-Name: io.tidemark" in ZipFile(jar).read("META-INF/MANIFEST.MF"), jar, "has no module name")
    sbom = file_of(artifact, "-cyclonedx.json")
    require(sbom.exists() and json.loads(sbom.read_bytes())["components"], sbom, "lists no components")


def check_bom(libraries):
    bom = file_of("tidemark-bom", ".pom")
    managed = sorted(name.text for name in ElementTree.parse(bom).iterfind(".//dependency/artifactId", POM))
    require(managed == libraries, bom, f"manages {managed}, but the release has {libraries}")


def check_module_path(libraries):
    """The JVM refuses a package that is in two modules, and a service whose class is in another jar."""
    path = os.pathsep.join(str(file_of(artifact, ".jar")) for artifact in libraries)
    java = subprocess.run(["java", "-p", path, "--validate-modules"], capture_output=True, text=True)
    require(java.returncode == 0 and not java.stdout, group, f"is no valid module path: {java.stdout}")


artifacts = sorted(folder.name for folder in group.iterdir())
libraries = [artifact for artifact in artifacts if artifact != "tidemark-bom"]
files = [file for file in group.glob(f"*/{version}/*") if file.suffix in (".pom", ".jar", ".json", ".module")]
for file in files:
    check_signature_and_checksums(file)
for artifact in artifacts:
    check_pom(file_of(artifact, ".pom"))
for artifact in libraries:
    check_jars(artifact)
check_bom([artifact for artifact in libraries if not artifact.startswith(WITHOUT_CODE)])
check_module_path(libraries)
if problems:
    sys.exit("\n".join(problems))
print(f"{len(artifacts)} artifacts with {len(files)} signed files")
