# The simulator: tests/sim, one program. A seed runs the same way every time. docs/dev/testing.md says what it proves.

SIM_SRCS := $(sort $(wildcard tests/sim/*.c))
SIM_OBJS := $(call objects-of,SIM)
SIM      := $(O)/tests/sim/sim

SEED         ?= 1
SCHEDULES    ?= 2000
STEPS        ?= 1500

# The store's conformance suite on the store the simulator runs on: it keeps the same promises.
SIM_STORE_TESTS = $(filter $(addprefix $(O)/tests/store/test_,port writes isolation indexes),$(TESTS))

SIM_RUNS = sim sim-long

.PHONY: $(SIM_RUNS) $(SIM_RUNS:%=run-%) check-sim-short check-sim check-sim-more check-sim-store

# sim: simulated schedules: SEED=1 SCHEDULES=2000 STEPS=1500
# sim-long: 100,000 of them
$(SIM_RUNS):
	@$(MAKE) --no-print-directory PROFILE=$(call profile-or,test) run-$@

run-sim: $(SIM)
	@$(SIM) $(SIM_FLAGS) --seed $(SEED) --schedules $(SCHEDULES) --steps $(STEPS) --jobs $(JOBS)

run-sim-long: $(SIM)
	@$(SIM) --seed $(SEED) --schedules 100000 --steps $(STEPS) --jobs $(JOBS)

# `make check` runs the first CORE_SCHEDULES seeds, CI the first SHORT_SCHEDULES, and `make check-release` the rest.
CORE_SCHEDULES  = 40
SHORT_SCHEDULES = 300

check-sim-short: $(SIM)
	@$(SIM) --schedules $(CORE_SCHEDULES) --steps $(STEPS) --jobs $(JOBS)

check-sim-more: $(SIM)
	@$(SIM) --seed $$(($(SHORT_SCHEDULES) + 1)) --schedules $$(($(SCHEDULES) - $(SHORT_SCHEDULES))) --steps $(STEPS) --jobs $(JOBS)

check-sim: export ASAN_OPTIONS := handle_sigill=1:handle_sigtrap=1:$(ASAN_OPTIONS)

# Some seeds run again in another process, and must produce the same bytes.
check-sim: $(SIM)
	@$(SIM) --schedules $(SHORT_SCHEDULES) --steps $(STEPS) --jobs $(if $(filter asan,$(PROFILE)),1,$(JOBS))
	@first=$$($(SIM) --schedules 50 --steps $(STEPS) --twice) && second=$$($(SIM) --schedules 50 --steps $(STEPS)) && \
	    [ "$$first" = "$$second" ] || { printf '%s\n' "the same seeds run another way:" "$$first" "$$second"; exit 1; }

.PHONY: check-sim-workflow check-sim-workflow-more

check-sim-workflow: $(SIM)
	@$(SIM) --workflow --schedules 60 --steps 600 --jobs $(JOBS)

check-sim-workflow-more: $(SIM)
	@$(SIM) --workflow --seed 61 --schedules 940 --steps 600 --jobs $(JOBS)

CHAIN_OBJS := $(patsubst %.c,$(O)/%.o,$(sort $(wildcard tests/sim/chain/*.c)))
CHAIN      := $(O)/tests/sim/chain/chain

.PHONY: check-sim-chain check-sim-chain-more check-sim-chain-embedded check-sim-chain-mongodb

# All seeds are one test.
LONG_CHAIN = EVIDENCED_TEST_TIMEOUT=1200 $(RUN) $(CHAIN)

check-sim-chain: $(CHAIN)
	@EVIDENCED_TEST_STORE=simulated $(RUN) $(CHAIN)

check-sim-chain-more: $(CHAIN)
	@EVIDENCED_TEST_STORE=simulated CHAIN_SEEDS=60 $(LONG_CHAIN)

check-sim-chain-embedded: $(CHAIN)
	@$(LONG_CHAIN)

check-sim-chain-mongodb: $(CHAIN) mongodb-tool
	@CHAIN_SEEDS=2 $(ON_MONGODB) env $(LONG_CHAIN)

PAIRS_OBJS := $(patsubst %.c,$(O)/%.o,$(sort $(wildcard tests/sim/pairs/*.c)))
PAIRS      := $(O)/tests/sim/pairs/pairs

.PHONY: check-sim-pairs check-sim-pairs-more

check-sim-pairs: $(PAIRS)
	@EVIDENCED_TEST_STORE=simulated $(RUN) $(PAIRS)

check-sim-pairs-more: $(PAIRS)
	@EVIDENCED_TEST_STORE=simulated PAIRS_SEEDS=60 EVIDENCED_TEST_TIMEOUT=1200 $(RUN) $(PAIRS)

MUTATION_SETS = $(addprefix mutate-,sessions conformance workflow chain pairs locks revisions backfills)
LOCK_TESTS    = $(addprefix $(O)/tests/unit/locks/test_,simulation coordinator)
MAIN_ARCHIVE  = $(TEST_MAIN:.o=.a)
COMPILE_MUTANT = $(CC) -std=gnu23 --embed-dir=. -D_GNU_SOURCE -DEVD_TEST=1 -w -Iinclude -Isrc -I$(O)/gen -include evidenced/base/banned.h $(LIBRARY_CFLAGS)
MUTATE        = COMPILE='$(COMPILE_MUTANT)' LINK='$(CC) $(ALL_LDFLAGS)' EVIDENCED_TEST_STORE=simulated \
                LIBS='$(filter-out %/main.o,$(SIM_OBJS) $(CHAIN_OBJS) $(PAIRS_OBJS)) $(SUPPORT_OBJS) $(LIB) $(MAIN_ARCHIVE) $(TEST_LIBS)' \
                tests/support/mutate tests/sim/mutations/$(@:mutate-%=%) $(O)/$@

.PHONY: check-mutations mutations-check $(MUTATION_SETS)

check-mutations: $(MUTATION_SETS)
$(MUTATION_SETS): $(SIM) $(CHAIN) $(PAIRS) $(MAIN_ARCHIVE)

# The linker takes main from an archive only for a test that has none.
$(MAIN_ARCHIVE): $(TEST_MAIN)
	@$(AR) rcs $@ $<

mutate-sessions:
	@ARGUMENTS='--no-conformance --first-failure --schedules 3000' $(MUTATE) $(O)/tests/sim/main

mutate-conformance:
	@ARGUMENTS='--first-failure --schedules 3000' CAUGHT='^conformance: ' $(MUTATE) $(O)/tests/sim/main

mutate-workflow:
	@ARGUMENTS='--workflow --first-failure --schedules 1000 --steps 600' $(MUTATE) $(O)/tests/sim/main

mutate-chain:
	@$(MUTATE) $(O)/tests/sim/chain/main

mutate-pairs:
	@CAUGHT='can tell what' $(MUTATE) $(O)/tests/sim/pairs/main

mutate-locks: $(LOCK_TESTS:=.o)
	@$(MUTATE) $(LOCK_TESTS)

mutate-revisions: $(O)/tests/command/test_stored_revision.o
	@$(MUTATE) $(<:.o=)

mutate-backfills: $(O)/tests/command/test_search.o
	@CK_RUN_CASE=the_index_records_of_earlier_releases_are_deleted $(MUTATE) $(<:.o=)

# Tells at once when an edit has outdated a mutation, or a file of migrations has none.
mutations-check:
	@for set in tests/sim/mutations/*; do tests/support/mutate $$set || exit; done
	@for file in $(patsubst src/%,%,$(call files-in,src/migrations src/synthesis/migrations,*.c)); do \
	    grep -qF " $$file " tests/sim/mutations/* || { echo "src/$$file needs a line in tests/sim/mutations/migrations"; exit 1; }; done

check-sim-store: $(SIM_STORE_TESTS)
	@EVIDENCED_TEST_STORE=simulated $(RUN) $(SIM_STORE_TESTS)

$(SIM): $(SIM_OBJS) $(SUPPORT_OBJS) $(LIB)
$(CHAIN): $(CHAIN_OBJS) $(TEST_MAIN) $(SUPPORT_OBJS) $(LIB)
$(PAIRS): $(PAIRS_OBJS) $(filter-out %/main.o,$(CHAIN_OBJS)) $(TEST_MAIN) $(SUPPORT_OBJS) $(LIB)
$(SIM) $(CHAIN) $(PAIRS):
	$(link-test)

# Coverage-guided fuzzers: libFuzzer with ASan and UBSan. What a run finds beyond the corpus stays in the build folder.
FUZZ_SECONDS ?= 20
FUZZERS      := $(patsubst tests/fuzz/%.c,%,$(sort $(wildcard tests/fuzz/fuzz_*.c)))
FUZZ_BINS     = $(FUZZERS:%=$(O)/tests/fuzz/%)

.PHONY: fuzz check-fuzz $(FUZZERS:%=run-%)

# fuzz: run every fuzzer for FUZZ_SECONDS (20) on its corpus
fuzz:
	@$(MAKE) --no-print-directory PROFILE=fuzz check-fuzz

# Two at a time, which is what two cores bear.
check-fuzz: $(FUZZ_BINS)
	@printf '%s\n' $(FUZZERS) | xargs -P 2 -I{} $(MAKE) --no-print-directory PROFILE=fuzz run-{}

$(FUZZERS:%=run-%): run-%: $(O)/tests/fuzz/%
	@mkdir -p $(O)/found/$*
	@echo "  FUZZ $* $(FUZZ_SECONDS) s"
	@$(O)/tests/fuzz/$* -max_total_time=$(FUZZ_SECONDS) -timeout=10 -rss_limit_mb=2048 -print_final_stats=1 \
	    -artifact_prefix=$(O)/found/ $(if $(wildcard tests/fuzz/$*.dict),-dict=tests/fuzz/$*.dict) \
	    $(O)/found/$* tests/fuzz/corpus/$* > $(O)/found/$*.log 2>&1 || { tail -n 40 $(O)/found/$*.log; exit 1; }
	@sed -n 's/^stat::number_of_executed_units: */    executions: /p' $(O)/found/$*.log

$(O)/tests/fuzz/fuzz_%: $(O)/tests/fuzz/fuzz_%.o $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -fsanitize=fuzzer -o $@ $(filter %.o,$^) $(LIB) $(ALL_LIBS)

$(O)/tests/fuzz/fuzz_json_body: $(O)/tests/support/sample_records.o
