# The exports for analysis, in the real R and metafor. The tests are bundled because they use the console's templates.

ANALYSIS = $(BUILD)/analysis

CHECK_FULL_STAGES += check-metafor

.PHONY: check-metafor

## make check-metafor   pool published data sets from effects.csv with metafor (PROFILE=test)
check-metafor: $(PROGRAMS) web/node_modules/.package-lock.json $(NODE_MODULES)/.package-lock.json
	@$(ESBUILD) --platform=node --packages=external --sourcemap --outdir=$(ANALYSIS) $(wildcard tests/analysis/*.test.ts)
	@ln -sfn $(abspath $(NODE_MODULES)) $(ANALYSIS)/node_modules
	@printf '{"type":"module"}\n' >$(ANALYSIS)/package.json
	@NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE) $(ANALYSIS)
