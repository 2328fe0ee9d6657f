# The checks. A stage is `target`, or `target@profile` for a profile other than the command's. tools/stages first builds
# the files that the stages depend on. It then runs the stages concurrently, so each must write only to files of its own.

FAST_STAGES    = arch-check dictionary-check measures-check check-unit
CORE_STAGES    = programs check-unit-core check-programs-core check-http-core check-example check-sim-short check-demo
REST_STAGES    = check-console check-upgrade check-recordings check-programs-rest check-mongodb-store check-tutorial \
                 check-sim check-sim-workflow check-sim-chain check-sim-pairs check-sim-store mutations-check \
                 api lint-api console-types example-types manual options-check dictionary-check reference-check measures-check \
                 check-links arch-check format-check tools-check headers-check pure-check halves-check \
                 lint-eslint lint-prettier lint-shellcheck lint-tidy \
                 check-client@asan check-http-faults@asan check-unit@asan check-commands@asan
FULL_STAGES    = check-unit check-client check-console-full check-caddy check-metafor check-kappa check-large check-replay check-load peers-types \
                 check-published check-mongodb check-upgrade-mongodb check-recordings-mongodb check-mixed-fleet check-mongodb-cluster check-locks-cluster \
                 check-clock check-clock-mongodb check-sim-chain-embedded check-sim-chain-mongodb \
                 check-programs@asan check-threads@tsan check-planted-race@tsan check-fuzz@fuzz
RELEASE_STAGES = lint-cppcheck lint-clang-analyzer lint-analyzer check-mutations \
                 check-sim-more check-sim-workflow-more check-sim-chain-more check-sim-pairs-more check-mongodb-7 check-mongodb-bench \
                 check-replay-mongodb check-load-scripts check-console-firefox check-deploy check-package check-container check-nswag \
                 check-llama check-sim@asan check-mongodb-store@asan \
                 programs@release pure-check@release check-unit@release check-background@release

# These start first, longest first, so that no core waits at the end.
LONG_STAGES = check-client@asan check-console check-unit@asan check-mongodb-store check-commands@asan lint-tidy check-upgrade check-recordings \
              check-programs-rest check-unit check-example check-unit-core check-programs-core

TIERS = check-fast check check-rest check-full check-release
STAGES_check-fast    = $(FAST_STAGES)
STAGES_check         = $(CORE_STAGES)
STAGES_check-rest    = $(REST_STAGES)
STAGES_check-full    = $(CORE_STAGES) $(REST_STAGES) $(FULL_STAGES)
STAGES_check-release = $(STAGES_check-full) $(RELEASE_STAGES)

# The tiers of one command, as in `make check check-rest`, share one queue.
ASKED_TIERS  = $(filter $(TIERS),$(MAKECMDGOALS))
ASKED_STAGES = $(or $(STAGES),$(foreach tier,$(ASKED_TIERS),$(STAGES_$(tier))))
IS_QUICK     = $(if $(STAGES)$(filter-out check-fast check,$(ASKED_TIERS)),,yes)
ADVICE       = For the linters and the other suites: sh deploy/bootstrap check-rest && make check-rest

# A killed test would leave libmongoc's counters in /dev/shm, and the next process with its number would print a warning.
run-stages: export MONGOC_DISABLE_SHM = 1

# The tests of commands on one thread. Under the sanitizers they run on the simulated store, which is there at once; that
# a command and RocksDB get on is seen by the programs' tests.
THREADED   := $(shell grep -lE 'pthread_create|house_open[a-z_]*.[^,]*, [1-9W]' tests/command/*.c)
CALM_TESTS  = $(filter-out $(THREADED:%.c=$(O)/%),$(filter $(O)/tests/command/%,$(TESTS)))
UNIT_TESTS  = $(if $(filter asan,$(PROFILE)),$(filter-out $(CALM_TESTS),$(TESTS)),$(TESTS))

# What runs under the thread sanitizer: the folders whose programs start threads, or rest on code that does.
TSAN_TESTS = $(filter $(THREADED:%.c=$(O)/%) \
                      $(addprefix $(O)/tests/,store/% unit/base/% unit/fleet/% unit/http/% unit/api/% unit/auth/% unit/daemon/% unit/metrics/% unit/runtime/%),$(TESTS))

# tools/stages sets this while it builds. Only the targets that are files have a slash in their names.
ifdef ONLY_FILES
SHELL = $(if $(findstring /,$(or $@,/)),/bin/sh,true)
endif

RUN = EVIDENCED_BIN=$(abspath $(O)) tests/support/run -j $(JOBS) -t $(BUILD)/totals/$@@$(PROFILE)
RUN_NODE = NODE=$(NODE) EVIDENCED_BIN=$(abspath $(O)) tests/http/run -t $(BUILD)/totals/$@@$(PROFILE)

.PHONY: $(TIERS) run-stages check-unit check-unit-core check-commands check-threads \
        check-programs check-programs-core check-programs-rest check-planted-race format format-check arch-check pure-check halves-check tools-check headers-check

## make check-fast      the unit, store and command tests
## make check           all unit tests and the core of every other layer. STAGES='lint check-unit@asan' runs those instead
## make check-rest      what CI runs beside make check: linters, types, the other suites, sanitizers, an upgrade and MongoDB
## make check-full      both, and the thread sanitizer, the suites on MongoDB, long browser stories, metafor, fuzzing and load
## make check-release   also cppcheck, analyzers, mutations, older releases, MongoDB 7, Firefox, packages, the image and deployment files
$(TIERS): run-stages
	@true

run-stages:
	@tools/stages -j $(JOBS) -t $(BUILD)/totals -p $(call profile-or,$(if $(IS_QUICK),quick,test)) $(if $(IS_QUICK),-a '$(ADVICE)') \
	    $(filter $(ASKED_STAGES),$(LONG_STAGES)) $(ASKED_STAGES) -- $(MAKE_COMMAND) WERROR=-Werror $(MAKEOVERRIDES)

# check-unit: the unit, store and command tests of one PROFILE
check-unit: $(UNIT_TESTS) $(FAULTFS)
	@$(RUN) $(UNIT_TESTS)

# check-unit-core: all unit tests, and the core of the store and command tests. check-rest runs them all under the sanitizers
check-unit-core: $(CORE_TESTS) $(FAULTFS)
	@$(RUN) $(CORE_TESTS)

# check-commands: those of commands on one thread, on the simulated store
check-commands: $(CALM_TESTS)
	@EVIDENCED_TEST_STORE=simulated $(RUN) $(CALM_TESTS)

# check-threads: those of them that run threads (PROFILE=tsan)
check-threads: $(TSAN_TESTS) $(FAULTFS)
	@$(RUN) $(TSAN_TESTS)

# check-programs: the tests that start evidenced itself; check-programs-core and check-programs-rest divide them
check-programs: $(PROGRAM_TESTS)
check-programs-core: $(CORE_PROGRAM_TESTS)
check-programs-rest: $(filter-out $(CORE_PROGRAM_TESTS),$(PROGRAM_TESTS))
check-programs check-programs-core check-programs-rest: $(PROGRAMS) $(FAULTFS)
	@$(RUN) $(filter $(PROGRAM_TESTS),$^)

# check-planted-race: does the thread sanitizer see a race that is there? (PROFILE=tsan)
check-planted-race: $(PLANTED_RACE)
	@tools/expect-race $(PLANTED_RACE)

# Sources the formatter owns. The tables (*.def) are aligned by hand.
FORMATTED = $(call files-in,src include/evidenced tests,*.[ch])

# Other versions lay out braced macros differently.
CLANG_FORMAT    ?= $(or $(shell command -v clang-format-14),clang-format)
OTHER_FORMATTER  = $(CLANG_FORMAT) --version | grep version | grep -qv 'version 14\.'

## make format          format the sources in place
format:
	@! $(OTHER_FORMATTER) || { echo 'make format needs clang-format 14; set CLANG_FORMAT' >&2; exit 1; }
	@printf '%s\n' $(FORMATTED) | xargs -P $(JOBS) -n 16 $(CLANG_FORMAT) -i

format-check:
	@if $(OTHER_FORMATTER); then \
	    echo 'skipped: format-check needs clang-format 14'; \
	    mkdir -p $(BUILD)/totals && echo 0 0 1 >$(BUILD)/totals/$@@$(PROFILE); \
	else $(call if-changed,.*\.[ch]|\.clang-format,$(CLANG_FORMAT) --version) \
	    sh -c 'printf "%s\n" "$$@" | xargs -P $(JOBS) -n 16 $(CLANG_FORMAT) --dry-run -Werror' sh $(FORMATTED); fi

# arch-check: do all includes go down the rows of the architecture?
arch-check:
	@tools/arch-check

# What rules without I/O are made of, and the libraries below them that they may call.
PURE    = $(patsubst %.c,$(O)/%.o,$(filter src/domain/% src/formats/% src/synthesis/domain/% src/synthesis/formats/%,$(LIB_SRCS)) \
                                  $(wildcard src/migrations/readers/*.c src/synthesis/migrations/readers/*.c))
FRIENDS = $(patsubst %.c,$(O)/%.o,$(filter src/records/%,$(LIB_SRCS))) \
          $(foreach f,arena buffer clock printable rounding sha256 stamp table_key text uuid uuid_map,$(O)/src/base/$f.o)

# pure-check: do the compiled rules import no I/O, clock or allocator?
pure-check: $(PURE) $(FRIENDS)
	@tools/pure-check $(PURE) -- $(FRIENDS)

# halves-check: does the compiled service keep out of synthesis?
halves-check: $(LIB_SRCS:%.c=$(O)/%.o)
	@tools/halves-check $(O) $^

tools-check:
	@tools/arch-check --self-test
	@tools/pure-check --self-test
	@tools/stages-test
	@tools/build-test
	@tools/configure-test
	@tests/support/run-test
	@tests/http/run-test

ALL_HEADERS  = $(HEADERS) $(call files-in,src,*.h)
HEADER_FLAGS = $(filter-out evidenced/base/banned.h,$(CPPFLAGS:-include=)) $(LIBRARY_CFLAGS)

# headers-check: does every header compile alone, and twice?
headers-check: $(GENERATED)
	@$(call if-changed,(include|src)/.*\.(h|def)|tools/header-check,$(TOOLCHAIN)) \
	    sh -c 'printf "%s\n" "$$@" | xargs -P $(JOBS) -n 1 tools/header-check $(CC) $(HEADER_FLAGS)' sh $(ALL_HEADERS)
