# The simulator: tests/sim, one program. A seed runs the same way every time. docs/dev/testing.md says what it proves.

SIM_SRCS := $(sort $(wildcard tests/sim/*.c))
SIM_OBJS := $(SIM_SRCS:%.c=$(O)/%.o)
SIM      := $(O)/tests/sim/sim

SEED         ?= 1
SCHEDULES    ?= 2000
STEPS        ?= 1500
# A canary must be caught within so many seeds.
CANARY_SEEDS ?= 3000

# The store's conformance suite on the store the simulator runs on: it keeps the same promises.
SIM_STORE_TESTS = $(filter $(addprefix $(O)/tests/store/test_,port writes isolation indexes),$(TESTS))

CHECK_STAGES      += check-sim check-sim-store
CHECK_FULL_STAGES += check-sim-more check-sim-canaries check-sim@asan

# Only test builds have what it needs.
SIM_PROFILE = $(if $(filter file,$(origin PROFILE)),test,$(PROFILE))
SIM_RUNS    = sim sim-long sim-canaries

.PHONY: $(SIM_RUNS) $(SIM_RUNS:%=run-%) check-sim check-sim-more check-sim-canaries check-sim-store

## make sim             simulated schedules: SEED=1 SCHEDULES=2000 STEPS=1500
## make sim-long        100,000 of them
## make sim-canaries    is every deliberate bug caught, and how soon?
$(SIM_RUNS):
	@$(MAKE) --no-print-directory PROFILE=$(SIM_PROFILE) run-$@

run-sim: $(SIM)
	@$(SIM) $(SIM_FLAGS) --seed $(SEED) --schedules $(SCHEDULES) --steps $(STEPS) --jobs $(JOBS)

run-sim-long: $(SIM)
	@$(SIM) --seed $(SEED) --schedules 100000 --steps $(STEPS) --jobs $(JOBS)

run-sim-canaries: $(SIM)
	@$(SIM) --canaries --seed $(SEED) --schedules $(CANARY_SEEDS) --steps $(STEPS) --jobs $(JOBS)

# `make check` runs the first SHORT_SCHEDULES seeds and `make check-full` the rest.
SHORT_SCHEDULES = 300

check-sim-more: $(SIM)
	@$(SIM) --seed $$(($(SHORT_SCHEDULES) + 1)) --schedules $$(($(SCHEDULES) - $(SHORT_SCHEDULES))) --steps $(STEPS) --jobs $(JOBS)

# Some seeds run again in another process, and must produce the same bytes.
check-sim: $(SIM)
	@$(SIM) --schedules $(SHORT_SCHEDULES) --steps $(STEPS) --jobs $(if $(filter asan,$(PROFILE)),1,$(JOBS))
	@first=$$($(SIM) --schedules 50 --steps $(STEPS) --twice) && second=$$($(SIM) --schedules 50 --steps $(STEPS)) && \
	    [ "$$first" = "$$second" ] || { printf '%s\n' "the same seeds run another way:" "$$first" "$$second"; exit 1; }

check-sim-canaries: $(SIM)
	@mkdir -p $(BUILD)/totals $(O)/log
	@status=0; $(SIM) --canaries --schedules $(CANARY_SEEDS) --steps $(STEPS) --jobs $(JOBS) >$(O)/log/canaries.log || \
	    status=$$?; cat $(O)/log/canaries.log; \
	    awk '/^[0-9]+ passed, [0-9]+ failed/ { print $$1, $$3, 0 }' $(O)/log/canaries.log >$(BUILD)/totals/$@@$(PROFILE); \
	    exit $$status

CHECK_STAGES      += check-sim-workflow
CHECK_FULL_STAGES += check-sim-workflow-more check-sim-mutations
.PHONY: check-sim-workflow check-sim-workflow-more check-sim-mutations

check-sim-workflow: $(SIM)
	@$(SIM) --workflow --schedules 60 --steps 600 --jobs $(JOBS)

check-sim-workflow-more: $(SIM)
	@$(SIM) --workflow --seed 61 --schedules 940 --steps 600 --jobs $(JOBS)

CHAIN_OBJS := $(patsubst %.c,$(O)/%.o,$(sort $(wildcard tests/sim/chain/*.c)))
CHAIN      := $(O)/tests/sim/chain/chain

CHECK_STAGES      += check-sim-chain
CHECK_FULL_STAGES += check-sim-chain-more check-sim-chain-embedded check-sim-chain-mongodb@test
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

check-sim-mutations: $(SIM) $(CHAIN)
	@COMPILE='$(CC) -D_GNU_SOURCE -Iinclude -Isrc -include evidenced/base/banned.h' LINK='$(CC) $(ALL_LDFLAGS)' \
	    LIBS='$(filter-out %/main.o,$(SIM_OBJS) $(CHAIN_OBJS)) $(SUPPORT_OBJS) $(LIB) $(shell $(PKG_CONFIG) --libs check) $(ALL_LIBS)' \
	    SOURCES=src MUTATIONS=tests/sim/mutations ARGUMENTS='--workflow --first-failure --schedules 1000 --steps 600' \
	    EVIDENCED_TEST_STORE=simulated tests/unit/locks/mutate $(O)/sim-mutations $(O)/tests/sim/chain/main $(O)/tests/sim/main

check-sim-store: $(SIM_STORE_TESTS)
	@EVIDENCED_TEST_STORE=simulated $(RUN) $(SIM_STORE_TESTS)

$(SIM): $(SIM_OBJS) $(SUPPORT_OBJS) $(LIB)
$(CHAIN): $(CHAIN_OBJS) $(SUPPORT_OBJS) $(LIB)
$(SIM) $(CHAIN):
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $^ $(shell $(PKG_CONFIG) --libs check) $(ALL_LIBS)

-include $(SIM_OBJS:.o=.d) $(CHAIN_OBJS:.o=.d)
