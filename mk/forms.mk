FORM_QUESTIONS ?= 2000

.PHONY: bench-form

## make bench-form      milliseconds for a key press in a form of 20 questions and of FORM_QUESTIONS=2000
bench-form: console $(PROGRAMS) tests/console/node_modules/.package-lock.json $(NODE_MODULES)/.package-lock.json
	@$(ESBUILD) --platform=node --packages=external --outdir=$(CONSOLE_CHECK)/form-bench tests/console/form_bench.ts
	@ln -sf $(abspath tests/console/node_modules tests/console/package.json) $(CONSOLE_CHECK)/form-bench
	@ln -sfn $(abspath $(NODE_MODULES)) $(CONSOLE_CHECK)/node_modules
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(CONSOLE_CHECK)/form-bench/form_bench.js $(FORM_QUESTIONS)
