# The bench: tests/load, one program. It starts the daemon itself, on free ports and in a fresh directory below build/.

BENCH_SRCS := $(sort $(wildcard tests/load/*.c))
BENCH_OBJS := $(BENCH_SRCS:%.c=$(O)/%.o)
BENCH      := $(O)/tests/load/bench

# What to measure, and for how long: BENCH_ONLY=save-many, BENCH_SECONDS=3.
BENCH_SECONDS ?= 1
BENCH_ROUNDS  ?= 7
BENCH_ONLY    ?=
STORE         ?= embedded

.PHONY: bench

bench-on-mongodb = MONGODB_SNAPSHOT_SECONDS=$${MONGODB_SNAPSHOT_SECONDS:-300} $(ON_MONGODB)

## make bench           measure against the baselines; BENCH_ONLY=save-many BENCH_SECONDS=1 BENCH_ROUNDS=7 STORE=mongodb
bench: $(BENCH) $(PROGRAMS) $(if $(filter mongodb,$(STORE)),mongodb-tool)
	@mkdir -p $(BUILD)/bench
	@$(bench-on-$(STORE)) $(BENCH) measure --daemon $(O)/evidenced --directory $(BUILD)/bench --out $(BUILD)/bench/results.json \
	    --seconds $(BENCH_SECONDS) --rounds $(BENCH_ROUNDS) --only '$(BENCH_ONLY)'

# A soak of a million takes some ten minutes.
SOAK_COMMANDS    ?= 1000000
OVERLOAD_SECONDS ?= 2

.PHONY: soak overload slow-clients check-load

## make soak            a million commands: memory, descriptors and latency stay stable, nothing is lost; SOAK_COMMANDS=1000000
soak: LOAD = --commands $(SOAK_COMMANDS)
## make overload        load at ten times capacity
## make slow-clients    measure the effect of slow clients on the others
overload slow-clients: LOAD = --seconds $(OVERLOAD_SECONDS) --rounds $(BENCH_ROUNDS)

soak overload slow-clients: $(BENCH) $(PROGRAMS)
	@mkdir -p $(BUILD)/bench
	@$(BENCH) $@ --daemon $(O)/evidenced --directory $(BUILD)/bench --out $(BUILD)/bench/$@.json $(LOAD)

# The same for a moment. How long anything takes says nothing then; what is counted must be right.
LOAD_CHECKS = soak overload slow-clients
CHECK_FULL_STAGES += check-load@test

check-load: $(BENCH) $(PROGRAMS)
	@mkdir -p $(BUILD)/bench $(BUILD)/totals
	@passed=0 failed=0; for job in $(LOAD_CHECKS); do \
	    if $(BENCH) $$job --untimed --daemon $(O)/evidenced --directory $(BUILD)/bench \
	        --out $(BUILD)/bench/$$job.json --commands 5000 --seconds 0.5 --rounds 1; \
	    then passed=$$((passed + 1)); else failed=$$((failed + 1)); fi; done; \
	    echo "$$passed $$failed 0" >$(BUILD)/totals/$@@$(PROFILE); [ $$failed -eq 0 ]

# What one command is made of: save, save-all, complete, autosave, and floor-… of each.
PROFILE_OF       ?= save
PROFILE_COMMANDS ?= 100

.PHONY: profile

## make profile         instructions of one command, by valgrind: PROFILE_OF=save (save-all, complete, autosave, floor-save …)
profile: $(BENCH)
	@mkdir -p $(BUILD)/bench
	@valgrind --quiet --tool=callgrind --collect-atstart=no --toggle-collect=bench_profile_turn \
	    --callgrind-out-file=$(BUILD)/bench/callgrind.$(PROFILE_OF) $(BENCH) profile --daemon none \
	    --directory $(BUILD)/bench --out $(BUILD)/bench/profile.json --only $(PROFILE_OF) \
	    --commands $(PROFILE_COMMANDS) >/dev/null
	@tests/load/profile-table $(BUILD)/bench/callgrind.$(PROFILE_OF) $(PROFILE_COMMANDS)

$(BENCH): $(BENCH_OBJS) $(O)/tests/support/mongo_address.o $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $(BENCH_OBJS) $(O)/tests/support/mongo_address.o $(LIB) $(ALL_LIBS) -lm

-include $(BENCH_OBJS:.o=.d)

LOAD_SECONDS   ?= 10
LOAD_QUESTIONS ?= 20 200 2000

CHECK_FULL_STAGES += check-load-scripts
.PHONY: load check-load-scripts

$(BUILD)/load/k6:
	@tools/fetch-conda-program k6 k6 $(abspath $(@D))

check-load-scripts: LOAD_SECONDS = 1
check-load-scripts: LOAD_QUESTIONS = 20

## make load            run the k6 and wrk scripts on a new project; LOAD_SECONDS=10 LOAD_QUESTIONS='20 200 2000'
check-load-scripts load: $(PROGRAMS) $(BUILD)/load/k6
	@PATH="$(abspath $(O)):$(abspath $(BUILD))/load:$$PATH" tests/load/run-scripts $(BUILD)/load $(LOAD_SECONDS) $(LOAD_QUESTIONS)
