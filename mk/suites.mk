# The contract tests: a client generated from api/openapi.yaml calls the real daemon, and the description is the judge
# of every answer.

CLIENT      = $(BUILD)/http
CLIENT_SRCS = $(wildcard tests/http/*.ts tests/http/*/*.ts tests/http/*/*/*.ts)

.PHONY: check-client check-http-core check-http-faults

# Tests are not type-checked, so it is enough to strip their types.
STRIP_TYPES = node_modules/.bin/esbuild --format=esm --target=node26 --sourcemap --log-level=warning

$(CLIENT)/compiled: $(CLIENT_SRCS) api/openapi.yaml $(NPM_PACKAGES)
	@echo '  ESBUILD tests/http'
	@mkdir -p $(@D) && rm -rf $(@D)/upgrade $(@D)/*.js $(@D)/support/*.js
	@$(STRIP_TYPES) --outbase=tests/http --outdir=$(@D) $(CLIENT_SRCS)
	@$(NODE) $(@D)/support/contract.js # fills its cache
	@touch $@

$(BUILD)/tools/nginx:
	@tools/fetch-debian-program nginx /usr/sbin/nginx $(@D)

check-client check-frontend check-mongodb: $(BUILD)/tools/nginx
check-client check-frontend check-mongodb: export PATH := $(PATH):$(abspath $(BUILD))/tools

# The histories that read SEEDS are slow under ASan. Their further seeds run in check-full, which repeats this stage without it.
ifeq ($(PROFILE),asan)
check-client: export SEEDS ?= 1
endif

# check-client: the API by a generated client, and the front end's client, against the real daemon (PROFILE=asan or test)
check-client: $(CLIENT)/compiled $(PROGRAMS)
	@$(RUN_NODE) $(CLIENT) $(FRONTEND_TESTS)

$(O)/tests/http/planted/program: %: %.o
	@$(CC) $(ALL_LDFLAGS) -o $@ $<

# check-http-faults: does a sanitizer's report or an unexpected exit fail an HTTP test? (PROFILE=asan)
check-http-faults: $(O)/tests/http/planted/program $(CLIENT)/compiled
	@NODE=$(NODE) tests/http/faults-test $< $(CLIENT)

# check-client runs these again, because it also checks that the suite provokes every response.
HTTP_CORE = drafts exports gold refusals screening sessions stages

# check-http-core: the main path through the API (PROFILE=test)
check-http-core: $(CLIENT)/compiled $(PROGRAMS)
	@$(RUN_NODE) -f '$(HTTP_CORE)' $(CLIENT)

# The replay of a larger published review. The smaller one runs with the other HTTP tests.

.PHONY: check-replay check-replay-mongodb

REPLAY = env EVIDENCED_REPLAY=large EVIDENCED_BIN=$(abspath $(O)) EVIDENCED_SEEN=/dev/null \
         $(NODE) --no-warnings $(CLIENT)/replay.test.js

# check-replay: screen the 4,544 studies of a published review; also check-replay-mongodb (PROFILE=test)
check-replay check-replay-mongodb: $(CLIENT)/compiled $(PROGRAMS)
	@mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE)
	@$(if $(filter %-mongodb,$@),$(ON_MONGODB)) $(REPLAY) >$(CLIENT)/$@.log 2>&1 || { cat $(CLIENT)/$@.log; exit 1; }
	@if grep -q ' pass 1$$' $(CLIENT)/$@.log; then echo 1 0 0 >$(BUILD)/totals/$@@$(PROFILE); else cat $(CLIENT)/$@.log; fi

check-replay-mongodb: mongodb-tool

.PHONY: check-kappa

# check-kappa: compare the agreement statistics with statsmodels (PROFILE=test)
check-kappa: $(CLIENT)/compiled $(PROGRAMS)
	@$(RUN_NODE) $(CLIENT)/statistics

.PHONY: check-large

# check-large: reviews at the size limits of the manuscript, a version and the reader's page (PROFILE=test)
check-large: $(CLIENT)/compiled $(PROGRAMS)
	@$(RUN_NODE) $(CLIENT)/large

.PHONY: check-clock check-clock-mongodb

# check-clock: step a daemon's wall clock with libfaketime; also check-clock-mongodb (PROFILE=test)
check-clock: $(CLIENT)/compiled $(PROGRAMS)
	@$(RUN_NODE) $(CLIENT)/clock

check-clock-mongodb: $(CLIENT)/compiled $(PROGRAMS) mongodb-tool
	@$(RUN_NODE_ON_MONGODB) $(CLIENT)/clock

.PHONY: check-published

PUBLISHED_TOTALS = $(BUILD)/totals/check-published@$(PROFILE)

# The runner fails if no test passed, but without the authors' files all of these are skipped.
# check-published: redo the published reviews of docs/methods/validation.md from their authors' files (PROFILE=test)
check-published: $(CLIENT)/compiled $(PROGRAMS)
	@rm -f $(PUBLISHED_TOTALS)
	@$(RUN_NODE) $(CLIENT)/published || grep -q '^0 0 [1-9]' $(PUBLISHED_TOTALS)

# The exports for analysis, in the real R and metafor. The tests are bundled because they use the console's templates.

ANALYSIS = $(BUILD)/analysis
META_DRIVERS = $(O)/tests/analysis/meta_driver $(O)/tests/analysis/conversion_driver

$(META_DRIVERS): %: %.o $(LIB)
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ $(ALL_LIBS)

# Debian has neither meta nor netmeta. Without micromamba, their tests are skipped unless the R on the PATH has them.
META_RSCRIPT ?= $(abspath $(BUILD))/tools/r-netmeta/bin/Rscript

$(abspath $(BUILD))/tools/r-netmeta/bin/Rscript:
	@! command -v micromamba >/dev/null || micromamba create -q -y -p $(@D:/bin=) --override-channels -c conda-forge r-meta=8 r-netmeta=3

.PHONY: check-metafor

# check-metafor: compare effects.csv, the analyses and their scripts with metafor and meta (PROFILE=test)
check-metafor: console $(PROGRAMS) $(META_DRIVERS) $(NPM_PACKAGES) $(META_RSCRIPT)
	@$(ESBUILD) --platform=node --packages=external --sourcemap --outdir=$(ANALYSIS) $(wildcard tests/analysis/*.test.ts)
	@META_RSCRIPT=$(META_RSCRIPT) $(RUN_NODE) $(ANALYSIS)

# Reviewers beside background work at full size: forms of up to 2,000 questions, and a sweep of 10,000 sessions.

.PHONY: check-background

check-background: $(O)/tests/command/test_background
	@EVIDENCED_TEST_LARGE=1 EVIDENCED_TEST_TIMEOUT=300 $(RUN) $<
