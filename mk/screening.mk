SCREENING_VOTES ?= 60
SCREENING_BENCH  = $(CONSOLE_CHECK)/bench-screening

.PHONY: bench-screening

## make bench-screening key press to next abstract in Chromium, without and with 100 ms of latency; SCREENING_VOTES=60
bench-screening: console $(PROGRAMS) tests/console/node_modules/.package-lock.json $(NODE_MODULES)/.package-lock.json
	@$(ESBUILD) --platform=node --packages=external --outdir=$(SCREENING_BENCH) tests/console/screening_bench.ts
	@ln -sf $(abspath tests/console/node_modules tests/console/package.json) $(SCREENING_BENCH)
	@ln -sfn $(abspath $(NODE_MODULES)) $(CONSOLE_CHECK)/node_modules
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(SCREENING_BENCH)/screening_bench.js $(SCREENING_VOTES)
