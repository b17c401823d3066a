// Rewrites the files of the checkout for the site of a release, whose readers get Tidemark from the site's own Maven repository.

/** Returns the text of a file with the version of the release, and with its repository in place of an installation from the checkout. */
export function forRelease(file, text, { version, site }) {
  const url = `${site}/maven`;
  const repositories = `<repositories>\n  <repository><id>tidemark</id><url>${url}</url></repository>\n</repositories>\n`;
  const introduction = `Tidemark ${version} is in the Maven repository \`${url}\`. Add it to your pom:\n\n\`\`\`xml\n${repositories}\`\`\`\n\n`;
  const passages = {
    'README.md': [
      [/Tidemark is not on Maven Central yet\.[^]+?(?=Your project needs)/, introduction],
    ],
    'CHANGELOG.md': [
      [/A release is named by its date, and each has the Maven version `.+?`\./, `This site describes version ${version}. Below, a release is named by its date.`],
    ],
    'samples/docs/versions.md': [
      [/Tidemark is not on Maven Central yet\.[^]+?(?=\n\n)/, `${introduction}In Gradle, add \`maven("${url}")\` to the \`repositories\`. This repository also has all earlier versions.`],
      [/(?<=write that version in place of )`.+?`/, `\`${version}\``],
      [/(?<=:tidemark-standalone:)[^:]+(?=:jar:all)/, version],
    ],
    'samples/docs/new-project.md': [
      [/\[Install Tidemark].+/, `Install nothing: the builds below get Tidemark ${version} from [its Maven repository](versions.md#get-tidemark-from-a-repository).`],
    ],
    'samples/docs/recipes.md': [
      [/\[install Tidemark]\(.+?\), /, ''],
    ],
    'samples/docs/other-languages.md': [
      [/(?=These commands build it in a checkout)/, `[Download version ${version}](${site}/tidemark.jar), or build it. `],
    ],
    'samples/docs/findings.md': [
      [/ +- uses: actions\/checkout@\S+\n +with:\n +repository: [^]+?\n\n/, ''],
      [/The workflow builds Tidemark [^]+?(?=\n\n)/, 'Maven gets Tidemark from [the repository in your pom](versions.md#get-tidemark-from-a-repository).'],
    ],
  };

  return (passages[file] ?? []).reduce((rest, passage) => replacePassage(file, rest, passage), text.replaceAll('\r\n', '\n'))
    // Another library may have the same version as the checkout, so the name of the artifact decides.
    .replace(/(<artifactId>tidemark-[\w-]+<\/artifactId>\s*<version>|"io\.tidemark:tidemark-[\w-]+:)[^$<"]+/g, (_, name) => name + version)
    .replace(/\bmavenLocal\b(\(\))?/g, `maven("${url}")`)
    .replace(/^(<project\b[^]+?)^<\/project>/gm, (pom, start) => (isOfAUser(pom) ? `${start}${repositories.replace(/^(?=.)/gm, '  ')}</project>` : pom));
}

function replacePassage(file, text, [pattern, replacement]) {
  if (!pattern.test(text)) {
    throw new Error(`${file} has no passage ${pattern}, which the site of a release replaces. Adapt samples/site/release.js.`);
  }
  return text.replace(pattern, () => replacement);
}

/** Returns whether a pom needs Tidemark without being one of its modules. */
function isOfAUser(pom) {
  return pom.includes('<groupId>io.tidemark</groupId>') && !/<artifactId>tidemark-(parent|libraries)</.test(pom);
}
