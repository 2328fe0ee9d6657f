# The bench: tests/load, one program. It starts the daemon itself, on free ports and in a fresh directory below build/.

BENCH_SRCS := $(sort $(wildcard tests/load/*.c))
BENCH_OBJS := $(BENCH_SRCS:%.c=$(O)/%.o)
BENCH      := $(O)/tests/load/bench

# What to measure, and for how long: BENCH_ONLY=save-many, BENCH_SECONDS=3.
BENCH_SECONDS ?= 1
BENCH_ROUNDS  ?= 7
BENCH_ONLY    ?=
STORE         ?= embedded

.PHONY: bench bench-commands

bench-on-mongodb = MONGODB_SNAPSHOT_SECONDS=$${MONGODB_SNAPSHOT_SECONDS:-300} $(ON_MONGODB)

# Those of the given rows that BENCH_ONLY selects. It is a list of prefixes with commas; empty selects all.
comma := ,
bench-selects = $(filter $(or $(addsuffix %,$(subst $(comma), ,$(BENCH_ONLY))),%),$(1))

# Rows that compare with that release.
BESIDE_0.5.0 = complete-mongodb save-mongodb complete-embedded save-embedded
BENCH_QUESTIONS ?= 200

BENCH_SUITES = bench-commands \
    $(if $(call bench-selects,checks-scale-memory paper-scale-memory manuscript-scale-memory changes-scale-memory dump-scale-memory report-after-vote report-after-correction crowd-memory project-import analysis correlated-analysis correlated-scale fit-again counts),bench-reports) \
    $(if $(call bench-selects,report-again report-after-vote report-after-correction $(addprefix trips-,idle save vote next checks paper)),bench-trips) \
    $(if $(call bench-selects,routes)$(filter routes-%,$(subst $(comma), ,$(BENCH_ONLY))),bench-routes) \
    $(if $(call bench-selects,idle-projects),bench-idle) \
    $(if $(call bench-selects,searchable-shared query verify),bench-search) \
    $(if $(call bench-selects,$(addprefix peer-save-,many one mongodb mongodb-plain mongodb-one) release-complete $(BESIDE_0.5.0)),bench-peers) \
    $(if $(call bench-selects,vote-requests),bench-screening) \
    $(if $(call bench-selects,console-start),bench-start) \
    $(if $(call bench-selects,pages),bench-pages) \
    $(call bench-selects,slow-store crowded-project)

## make bench           throughput, latency and memory; BENCH_ONLY=save-many BENCH_SECONDS=1 BENCH_ROUNDS=7 STORE=mongodb
bench:
	@for suite in $(BENCH_SUITES); do \
	    if [ $$suite = bench-peers ] && ! { command -v pgbench && command -v wrk; } >/dev/null; \
	    then echo 'skipped: the peers need PostgreSQL and wrk. Run: sh deploy/bootstrap bench'; \
	    else $(MAKE) --no-print-directory $$suite || exit; fi; done

bench-commands: $(BENCH) $(PROGRAMS) $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@mkdir -p $(BUILD)/bench
	@$(bench-on-$(STORE)) $(BENCH) measure --daemon $(O)/evidenced --directory $(BUILD)/bench --out $(BUILD)/bench/results.json \
	    --seconds $(BENCH_SECONDS) --rounds $(BENCH_ROUNDS) --questions $(BENCH_QUESTIONS) --only '$(BENCH_ONLY)'

# Reports and round trips. REVIEW_SCALE is the generated review's size, in usual reviews.

REVIEW_SCALE  ?= 1
ROUTES_SCALES ?= 1 10
REPORTS_BENCH  = $(BUILD)/bench/reports

.PHONY: reports-bench-programs bench-reports bench-trips review-dump

reports-bench-programs: $(PROGRAMS) $(NPM_PACKAGES)
	@$(ESBUILD) --platform=node --packages=external --outdir=$(REPORTS_BENCH) tests/load/reports/bench.ts tests/load/reports/generate.ts \
	    tests/load/reports/idle.ts tests/load/reports/routes.ts

bench-trips: mongodb-tool
bench-trips: REPORTS_STORE = mongodb

# bench-reports: CPU time and memory of the checks, the paper and a dump, at one and ten times a usual review
# bench-trips: MongoDB round trips, a repeated report with two daemons, and reports after a change
bench-reports bench-trips: reports-bench-programs
	@EVIDENCED_BIN=$(abspath $(O)) $(bench-on-$(REPORTS_STORE)) \
	    $(NODE) $(REPORTS_BENCH)/bench.js $(BUILD)/bench $(REVIEW_SCALE) '$(BENCH_ONLY)'

.PHONY: bench-routes

# bench-routes: CPU time of every GET route and the common commands, at one and ten times a usual review; BENCH_ONLY=routes-getFlow STORE=mongodb
bench-routes: reports-bench-programs $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@EVIDENCED_BIN=$(abspath $(O)) $(bench-on-$(STORE)) \
	    $(NODE) $(REPORTS_BENCH)/routes.js $(BUILD)/bench/routes-$(STORE).json '$(ROUTES_SCALES)' '$(BENCH_ONLY)'

IDLE_PROJECTS ?= 2000
IDLE_SECONDS  ?= 60

.PHONY: bench-idle

# bench-idle: store calls beside dormant projects, against 10; IDLE_PROJECTS='2000 20000' IDLE_SECONDS=60 STORE=mongodb
bench-idle: reports-bench-programs $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@EVIDENCED_BIN=$(abspath $(O)) $(bench-on-$(STORE)) \
	    $(NODE) $(REPORTS_BENCH)/idle.js $(BUILD)/bench $(IDLE_SECONDS) $(IDLE_PROJECTS)

# review-dump: store the generated review with every feature in use in build/bench/reviews/, for profiling; REVIEW_SCALE=1
review-dump: reports-bench-programs
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(REPORTS_BENCH)/generate.js $(REVIEW_SCALE)

# A soak of a million takes some ten minutes.
SOAK_COMMANDS    ?= 1000000
OVERLOAD_SECONDS ?= 2
REFUSAL_SECONDS  ?= 20

.PHONY: soak overload slow-clients crowded-project slow-store check-load

# soak: a million commands: memory, descriptors and latency stay stable, nothing is lost; SOAK_COMMANDS=1000000
soak: LOAD = --commands $(SOAK_COMMANDS)
# overload: load at ten times capacity
# slow-clients: measure the effect of slow clients on the others
overload slow-clients: LOAD = --seconds $(OVERLOAD_SECONDS) --rounds $(BENCH_ROUNDS)
# crowded-project: ten reviewers beside a project at ten times capacity; REFUSAL_SECONDS=20 STORE=mongodb
# slow-store: ten reviewers while every commit, or one sync, is slow; REFUSAL_SECONDS=20 STORE=mongodb
crowded-project slow-store: LOAD = --seconds $(REFUSAL_SECONDS)
slow-store check-load: $(FAULTFS)

soak overload slow-clients crowded-project slow-store: $(BENCH) $(PROGRAMS) $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@mkdir -p $(BUILD)/bench
	@$(bench-on-$(STORE)) $(BENCH) $@ --daemon $(O)/evidenced --directory $(BUILD)/bench --out $(BUILD)/bench/$@.json $(LOAD)

# The same for a moment. How long anything takes says nothing then; what is counted must be right.
LOAD_CHECKS = soak overload slow-clients crowded-project slow-store

check-load: $(BENCH) $(PROGRAMS)
	@mkdir -p $(BUILD)/bench $(BUILD)/totals
	@passed=0 failed=0; for job in $(LOAD_CHECKS); do \
	    if $(BENCH) $$job --untimed --daemon $(O)/evidenced --directory $(BUILD)/bench \
	        --out $(BUILD)/bench/$$job.json --commands 5000 --seconds 0.5 --rounds 1; \
	    then passed=$$((passed + 1)); else failed=$$((failed + 1)); fi; done; \
	    echo "$$passed $$failed 0" >$(BUILD)/totals/$@@$(PROFILE); [ $$failed -eq 0 ]

$(BENCH): $(BENCH_OBJS) $(SUPPORT_OBJS) $(LIB)
	$(link-test)

LOAD_SECONDS   ?= 10
LOAD_QUESTIONS ?= 20 200 2000

.PHONY: load check-load-scripts

$(BUILD)/load/k6:
	@tools/fetch-conda-program k6 k6 $(abspath $(@D))

check-load-scripts: LOAD_SECONDS = 1
check-load-scripts: LOAD_QUESTIONS = 20

# load: run the k6 and wrk scripts on a new project; LOAD_SECONDS=10 LOAD_QUESTIONS='20 200 2000'
check-load-scripts load: $(PROGRAMS) $(BUILD)/load/k6
	@PATH="$(abspath $(O)):$(abspath $(BUILD))/load:$$PATH" tests/load/run-scripts $(BUILD)/load $(LOAD_SECONDS) $(LOAD_QUESTIONS)

# Comparisons with PostgreSQL, Node services on it and on MongoDB, and earlier releases. tests/load/README.md has the method.

PEERS          = $(BUILD)/peers
PEERS_RELEASES = $(if $(call bench-selects,release-complete),0.2.0) $(if $(call bench-selects,$(BESIDE_0.5.0)),0.5.0)

.PHONY: bench-peers peers-types

peers-types: $(NPM_PACKAGES)
	@echo '  TSC tests/load/peers'
	@node_modules/.bin/tsc -p tests/load/peers --outDir $(PEERS)

# Optimised like this build. Those in RELEASES_DIR are not.
$(PEERS)/released/%/evidenced:
	$(call build-release,$(CFLAGS),$(LDFLAGS))

bench-peers: BENCH_SECONDS = 5
bench-peers: BENCH_ROUNDS = 3

# bench-peers: compare with PostgreSQL, Node and earlier releases; BENCH_ONLY=peer-save-one BENCH_SECONDS=5 BENCH_ROUNDS=3 BENCH_QUESTIONS=200
bench-peers: peers-types $(BENCH) $(PROGRAMS) mongodb-tool $(PEERS_RELEASES:%=$(PEERS)/released/%/evidenced)
	@[ $(PROFILE) = release ] || { echo 'make bench-peers needs PROFILE=release' >&2; exit 1; }
	@mkdir -p $(BUILD)/bench
	@cd tests/load/peers && $(NODE) $(abspath $(PEERS)/bench.js $(BUILD)/bench $(O) $(PEERS)/released) \
	    $(BENCH_SECONDS) $(BENCH_ROUNDS) '$(BENCH_ONLY)' $(BENCH_QUESTIONS)

RANKING_STUDIES ?= 100000

.PHONY: bench-ranking bench-ranking-scale

# bench-ranking: loss and stopping of priority screening on the searches in EVIDENCED_TEST_DATA; BENCH_ONLY=Kitchenham
bench-ranking: RANKING_JOB = replay
# bench-ranking-scale: its time and memory, against scikit-learn if installed; RANKING_STUDIES=100000 STORE=mongodb
bench-ranking-scale: RANKING_JOB = scale $(RANKING_STUDIES)

bench-ranking bench-ranking-scale: $(CLIENT)/compiled $(PROGRAMS) $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@mkdir -p $(BUILD)/bench
	@EVIDENCED_BIN=$(abspath $(O)) BENCH_ONLY='$(BENCH_ONLY)' $(if $(filter mongodb,$(STORE)),$(ON_MONGODB)) \
	    $(NODE) $(CLIENT)/ranking_bench.js $(BUILD)/bench/$(@:bench-%=%).json $(RANKING_JOB)

SEARCH_STUDIES ?= 5000 50000

.PHONY: bench-search

# bench-search: import, queries, verify and disk use beside Python and FTS5; SEARCH_STUDIES=5000 BENCH_ONLY=query STORE=mongodb
bench-search: $(CLIENT)/compiled $(PROGRAMS) $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@mkdir -p $(BUILD)/bench
	@EVIDENCED_BIN=$(abspath $(O)) BENCH_ONLY='$(BENCH_ONLY)' $(if $(filter mongodb,$(STORE)),$(ON_MONGODB)) \
	    $(NODE) $(CLIENT)/search_bench.js $(BUILD)/bench/search.json $(SEARCH_STUDIES)

READINGS ?= 1000 100000 5

.PHONY: bench-readings

# bench-readings: fetching a model's questions and posting its readings, beside few and many; READINGS='1000 100000 1' puts all in one run
bench-readings: $(CLIENT)/compiled $(PROGRAMS)
	@mkdir -p $(BUILD)/bench
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(CLIENT)/readings_bench.js $(BUILD)/bench/readings.json $(READINGS)

.PHONY: bench-dump

# bench-dump: time and peak memory of dumping and loading a project; needs 7 GB in TMPDIR; STORE=mongodb
bench-dump: $(CLIENT)/compiled $(PROGRAMS) $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@EVIDENCED_BIN=$(abspath $(O)) $(if $(filter mongodb,$(STORE)),$(ON_MONGODB)) $(NODE) $(CLIENT)/dump_bench.js 200 2000

.PHONY: bench-locks bench-checking bench-form bench-grid bench-screening bench-start

# bench-locks: locks over HTTP beside Redis and etcd, then on three daemons; adds to the results of make bench
bench-locks: $(CLIENT)/compiled $(PROGRAMS) mongodb-tool
	@mkdir -p $(BUILD)/bench
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(CLIENT)/locks/bench.js $(BUILD)/bench/results.json $(BENCH_SECONDS) local
	@EVIDENCED_BIN=$(abspath $(O)) $(ON_MONGODB) $(NODE) $(CLIENT)/locks/bench.js $(BUILD)/bench/results.json $(BENCH_SECONDS) cluster

FORM_QUESTIONS  ?= 2000
GRID_RESULTS    ?= 64
SCREENING_VOTES ?= 100

# Milliseconds for a key press in a form of 20 questions, and in a large one.
bench-form: SIZE = $(FORM_QUESTIONS)
# Milliseconds from Fill in to the filled form, for a pasted table.
bench-grid: SIZE = $(GRID_RESULTS)
# Key press to next abstract in Chromium, without and with 100 ms of latency, and each vote's requests and main-thread time.
bench-screening: SIZE = $(SCREENING_VOTES) $(BUILD)/bench
# Requests in sequence until the Overview has its data, at this many milliseconds of latency.
bench-start: SIZE = 100 $(BUILD)/bench
# From confirming a line until the next marked line is drawn, after this many milliseconds of reading. Needs EVIDENCED_TEST_DATA.
bench-checking: SIZE = 1500
bench-checking bench-form bench-grid bench-screening bench-start: bench-%: console $(PROGRAMS)
	@$(ESBUILD) --platform=node --packages=external --outdir=$(BUILD)/$@ tests/console/$*_bench.ts
	@EVIDENCED_BIN=$(abspath $(O)) $(NODE) $(BUILD)/$@/$*_bench.js $(SIZE)
