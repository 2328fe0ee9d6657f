version: 2
updates:
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    groups:
      tools:
        dependency-type: development
    # Dependabot does not read `engines`, and the tools must run on Debian 12's Node 18.20.
    # Most packages drop a version of Node in a major release; these two did in a minor one.
    ignore:
      - dependency-name: '*'
        update-types: ['version-update:semver-major']
      - dependency-name: playwright-core
        versions: ['>=1.62']
      - dependency-name: typescript-eslint
        versions: ['>=8.56']
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
