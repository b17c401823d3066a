name: Release

# .ci/released/README.md lists the settings that the repository needs.
on:
  push:
    tags: ["v[0-9]*"]

permissions:
  contents: write
  pages: write
  id-token: write

# Each run adds to the repository that the previous one has left.
concurrency: release

jobs:
  publish:
    runs-on: ubuntu-latest
    timeout-minutes: 40
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - id: site
        uses: actions/configure-pages@v6
      - run: .ci/publish-pages "$GITHUB_REF_NAME" "$SITE"
        env:
          SITE: ${{ steps.site.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/pages
      - id: pages
        uses: actions/deploy-pages@v5
      - name: Check the version that is served
        run: .ci/pages-served "$GITHUB_REF_NAME" "$SITE"
        env:
          SITE: ${{ steps.site.outputs.base_url }}
      - name: Attach tidemark.jar
        env:
          GH_TOKEN: ${{ github.token }}
          SITE: ${{ steps.pages.outputs.page_url }}
        run: |
          gh release view "$GITHUB_REF_NAME" > /dev/null \
            || gh release create "$GITHUB_REF_NAME" --notes "Version ${GITHUB_REF_NAME#v} is in the Maven repository ${SITE%/}/maven."
          gh release upload "$GITHUB_REF_NAME" target/pages/tidemark.jar --clobber
