version: 2
updates:
  # package.json has two versions of TypeScript. `tsc` is TypeScript 7, installed as @typescript/native. The package named
  # `typescript` stays at 6, whose JavaScript API typescript-eslint, openapi-typescript and tests/deploy need; 7 lacks it.
  # `overrides` admits two peers that are newer than declared: TypeScript 6 for openapi-typescript, Preact 11 for wouter-preact.
  - package-ecosystem: npm
    directory: /
    schedule:
      interval: monthly
    groups:
      tools:
        dependency-type: development
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
