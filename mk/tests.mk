# The C tests. They are linked as a few programs, and each file has a script of its name that runs it alone.

TEST_SRCS := $(call files-in,tests/unit tests/store tests/command,test_*.c)
TESTS     := $(TEST_SRCS:%.c=$(O)/%)
# Tests that start the programs themselves.
PROGRAM_TEST_SRCS := $(sort $(wildcard tests/http/test_*.c tests/crash/test_*.c))
PROGRAM_TESTS     := $(PROGRAM_TEST_SRCS:%.c=$(O)/%)

# What `make check` runs of them.
CORE_TESTS = $(filter $(O)/tests/unit/%,$(TESTS)) \
             $(addprefix $(O)/tests/store/test_,embedded embedded_backup faults indexes isolation port threads writes) \
             $(addprefix $(O)/tests/command/test_,budget claims drafts dump export fences gold import merge project race save)
CORE_PROGRAM_TESTS = $(addprefix $(O)/tests/,http/test_daemon http/test_ctl crash/test_kill)

# These need a program of their own. They replace a function at link time, start themselves again, make keys before main, or
# have static buffers so large that the leak check would search them for long after every test of the program.
LONE_SRCS := $(patsubst %,tests/%.c,command/test_sign_in unit/index/test_vfs unit/api/test_edge_files unit/http/test_spool \
                 $(addprefix store/test_,faults faults_checkpoint faults_purge faults_space embedded_process) $(addprefix unit/auth/test_,jwks token token_wire) \
                 unit/http/test_stream unit/formats/tables/test_xlsx unit/synthesis/formats/sheets/test_result_sheets)
CORE_SRCS := $(filter-out $(LONE_SRCS),$(patsubst $(O)/%,%.c,$(CORE_TESTS) $(CORE_PROGRAM_TESTS)))
REST_SRCS := $(filter-out $(LONE_SRCS) $(CORE_SRCS),$(TEST_SRCS) $(PROGRAM_TEST_SRCS))
CORE_OBJS := $(call objects-of,CORE)
REST_OBJS := $(call objects-of,REST)

SUPPORT_SRCS := $(filter-out $(addprefix tests/support/,faultfs.c main.c mongodb.c planted_race.c),$(sort $(wildcard tests/support/*.c)))
SUPPORT_OBJS := $(call objects-of,SUPPORT)
TEST_MAIN    := $(O)/tests/support/main.o
FAULTFS      := $(O)/tests/support/faultfs.so
PLANTED_RACE := $(O)/tests/support/planted_race
TEST_LIBS     = $(shell $(PKG_CONFIG) --libs check) $(ALL_LIBS)

# A global function in one file would replace that of a library for all files of its program.
require-no-globals = $(if $1,! nm -gA --defined-only $1 | grep . || { echo 'Make these static or add the file to LONE_SRCS.' >&2; false; })

define link-test
@mkdir -p $(@D) && echo '  LD $(PROFILE) $(@F)'
@$(CC) $(ALL_LDFLAGS) -o $@ $(filter %.o,$^) $(filter %.a,$^) $(TEST_LIBS)
endef

.PHONY: tests

# tests: build the test programs too
tests: $(TESTS) $(PROGRAM_TESTS)

# Optimising a test case takes longer than running it. The two warnings give false alarms without optimisation.
$(CORE_OBJS) $(REST_OBJS) $(LONE_SRCS:%.c=$(O)/%.o): private CFLAGS += -O0 -U_FORTIFY_SOURCE -Wno-clobbered -Wno-format-nonliteral

$(O)/tests/core: $(CORE_OBJS)
$(O)/tests/rest: $(REST_OBJS)
$(LONE_SRCS:%.c=$(O)/%) $(PLANTED_RACE): %: %.o
$(O)/tests/core $(O)/tests/rest $(LONE_SRCS:%.c=$(O)/%) $(PLANTED_RACE): $(TEST_MAIN) $(SUPPORT_OBJS) $(CTL) $(LIB) mk/tests.mk
	@$(call require-no-globals,$(filter $(CORE_OBJS) $(REST_OBJS),$^))
	$(link-test)

$(CORE_SRCS:%.c=$(O)/%): | $(O)/tests/core
$(REST_SRCS:%.c=$(O)/%): | $(O)/tests/rest
$(patsubst %.c,$(O)/%,$(CORE_SRCS) $(REST_SRCS)): $(O)/%: mk/tests.mk
	@mkdir -p $(@D) && rm -f $@
	@printf '#!/bin/sh\nexec "$${0%%/*}/%s" $*.c\n' "$$(realpath --relative-to=$(@D) $|)" >$@ && chmod +x $@

$(FAULTFS): tests/support/faultfs.c tests/support/faultfs.h
	@mkdir -p $(@D)
	@$(CC) -std=gnu23 -O2 -Wall -Wextra -Werror -shared -fPIC -o $@ $< -ldl
