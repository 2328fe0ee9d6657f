# evidenced: one non-recursive makefile. `make help` lists what it can do.

PREFIX  ?= /usr/local
DESTDIR ?=
PROFILE ?= release
BUILD   ?= build

# The standard directories, as configure names them.
exec_prefix = $(PREFIX)
bindir      = $(exec_prefix)/bin
datarootdir = $(PREFIX)/share
datadir     = $(datarootdir)
mandir      = $(datarootdir)/man
docdir      = $(datarootdir)/doc/evidenced

-include config.mk

# make splits a path at its spaces, and recipes pass it to the shell unquoted: `rm -rf /opt/my apps` would delete /opt/my.
SPECIAL_CHARACTERS := * ? [ ] { } ( ) < > ; & | ' " ` \ $$ % \#
# Stops make if the variable named $1 has such a path.
require-plain-path = $(if $(strip $(word 2,x$($1)x) $(foreach each,$(SPECIAL_CHARACTERS),$(findstring $(each),$($1)))), \
    $(error $1 is "$($1)". Choose a path without spaces and without any of $(SPECIAL_CHARACTERS)))
$(call require-plain-path,BUILD)

# mk/libraries names the pkg-config modules, for configure and for the fallback without it.
PKG_CONFIG ?= pkg-config
ifndef PKG_LIBS
MODULES    := $(shell PKG_CONFIG=$(PKG_CONFIG) sh mk/libraries)
PKG_CFLAGS := $(shell $(PKG_CONFIG) --cflags $(MODULES))
PKG_LIBS   := $(shell $(PKG_CONFIG) --libs $(MODULES))
ifeq ($(PKG_LIBS),)
ifneq ($(filter-out help clean distclean format format-check arch-check tools-check uninstall,$(or $(MAKECMDGOALS),all)),)
$(error a library is missing; run: sh deploy/bootstrap)
endif
endif
endif
# Older versions have a race in the hash memtable, in which a read misses a record.
ifneq ($(shell $(PKG_CONFIG) --exists 'rocksdb < 7.8' 2>/dev/null && echo old),)
$(error RocksDB 7.8 or later is required)
endif
# Not empty if the installed version is at least $1 and below $2.
rocksdb_between = $(shell $(PKG_CONFIG) --exists 'rocksdb >= $1' 2>/dev/null && $(PKG_CONFIG) --exists 'rocksdb < $2' && echo yes)
ifneq ($(call rocksdb_between,8,8.5.2),)
$(error RocksDB 8.0 to 8.5.1 can lose data when a compaction meets a read error; use another version)
endif
# RocksDB's change 14881, which is in 11.1.2 and from 11.6.
ifneq ($(call rocksdb_between,11.1,11.1.2)$(call rocksdb_between,11.2,11.6),)
$(error RocksDB 11.1.0, 11.1.1 and 11.2 to 11.5 can delete live tables during a backup or an integrity check; use another version)
endif
# Other people's headers are not held to our warnings.
# On Debian 13 xlsxwriter adds the minizip directory, whose zip.h would hide that of libzip.
LIBRARY_CFLAGS = $(patsubst -I%,-isystem %,$(filter-out -I%/minizip,$(PKG_CFLAGS)))

VERSION := $(shell cat VERSION)
O       := $(BUILD)/$(PROFILE)

# A newer compiler's warning must not stop a user's build. The checks set WERROR for every profile.
WERROR  ?= $(if $(filter release,$(PROFILE)),,-Werror)
WARNINGS = -Wall -Wextra $(WERROR) -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Wpointer-arith \
           -Wcast-qual -Wwrite-strings -Wvla -Wformat=2 -Wundef -Wimplicit-fallthrough -Wswitch-enum
override CPPFLAGS += -D_GNU_SOURCE -DEVD_VERSION='"$(VERSION)"' -Iinclude -Isrc -I$(O)/gen -include evidenced/base/banned.h
CFLAGS_BASE = -std=gnu17 -g -fno-common -fstack-protector-strong -fPIE $(WARNINGS)

# A distribution may set another level.
FORTIFY = $(if $(findstring -D_FORTIFY_SOURCE,$(CPPFLAGS) $(CFLAGS)),,-D_FORTIFY_SOURCE=2)

CFLAGS_release  = -O2 $(FORTIFY)
CFLAGS_test     = -O2 $(FORTIFY) -DEVD_TEST=1
CFLAGS_asan     = -Og -DEVD_TEST=1 -fsanitize=address,undefined,float-cast-overflow -fno-sanitize-recover=all -fno-omit-frame-pointer
CFLAGS_tsan     = -O1 -DEVD_TEST=1 -fsanitize=thread -fno-omit-frame-pointer
CFLAGS_coverage = -O0 -DEVD_TEST=1 --coverage
CFLAGS_fuzz     = -O1 -DEVD_TEST=1 -fsanitize=address,undefined,fuzzer-no-link -fno-sanitize-recover=undefined -fno-omit-frame-pointer
LDFLAGS_BASE    = -pie -Wl,-z,relro,-z,now -rdynamic
LDFLAGS_test    := $(if $(shell command -v mold),-fuse-ld=mold)
LDFLAGS_asan     = $(LDFLAGS_test) -fsanitize=address,undefined
LDFLAGS_tsan     = $(LDFLAGS_test) -fsanitize=thread
LDFLAGS_coverage = --coverage
LDFLAGS_fuzz     = -fsanitize=address,undefined
ifeq ($(PROFILE),fuzz)
CC = clang
endif
ifneq ($(PROFILE),release)
# Line tables are enough for backtraces and much cheaper to compile and link. For a debugger, pass CFLAGS=-g.
CFLAGS := $(or $(CFLAGS),-g1)
endif
ifeq ($(filter ccache,$(CC)),)
CCACHE := $(shell command -v ccache)
endif
ifeq ($(filter $(PROFILE),release test asan tsan coverage fuzz),)
$(error PROFILE is one of: release test asan tsan coverage fuzz)
endif

# libxlsxwriter's header mentions strncpy, so it must come before banned.h.
%/export/stream/sheet.o %/export/stream/sheet.ok: private override CPPFLAGS := -include xlsxwriter.h $(CPPFLAGS)

ALL_CFLAGS = $(CFLAGS_BASE) $(CFLAGS_$(PROFILE)) $(LIBRARY_CFLAGS) $(CFLAGS)
ALL_LDFLAGS = $(LDFLAGS_BASE) $(LDFLAGS_$(PROFILE)) $(LDFLAGS)
# liblinear has no pkg-config module.
ALL_LIBS = $(PKG_LIBS) -llinear -lm -pthread -ldl
# evidencectl loads no more than it uses.
CTL_LIBS = -Wl,--as-needed $(PKG_LIBS) -lm -pthread

LIB_SRCS  := $(filter-out src/ctl/%,$(sort $(wildcard src/*/*.c src/*/*/*.c src/*/*/*/*.c)))
LIB_OBJS  := $(LIB_SRCS:%.c=$(O)/%.o)
LIB       := $(O)/libevidenced.a
# What only evidencectl is made of.
CTL_SRCS  := $(sort $(wildcard src/ctl/*.c))
CTL_OBJS  := $(CTL_SRCS:%.c=$(O)/%.o)
CTL       := $(O)/libevidencectl.a
PROGRAMS  := $(O)/evidenced $(O)/evidencectl
TEST_SRCS := $(sort $(wildcard tests/unit/*/test_*.c tests/unit/*/*/test_*.c tests/unit/*/*/*/test_*.c tests/store/test_*.c tests/command/test_*.c))
TESTS     := $(TEST_SRCS:%.c=$(O)/%)
# Tests that start the programs themselves.
PROGRAM_TEST_SRCS := $(sort $(wildcard tests/http/test_*.c tests/crash/test_*.c))
PROGRAM_TESTS := $(PROGRAM_TEST_SRCS:%.c=$(O)/%)
PLANTED_RACE  := $(O)/tests/support/planted_race
SUPPORT_SRCS := $(filter-out tests/support/faultfs.c tests/support/mongodb.c tests/support/planted_race.c,$(wildcard tests/support/*.c))
SUPPORT_OBJS := $(SUPPORT_SRCS:%.c=$(O)/%.o)
FAULTFS   := $(O)/tests/support/faultfs.so
HEADERS   := $(sort $(wildcard include/evidenced/*/*.h include/evidenced/*/*/*.h include/evidenced/*/*/*/*.h))
# Word lists that the daemon and the console share.
VOCABULARY := src/domain/results/vocabulary.json

.DELETE_ON_ERROR:
.SUFFIXES:
.PHONY: all programs tests clean distclean help FORCE

## make                 build evidenced and evidencectl (PROFILE=release; test, asan, tsan, coverage, fuzz)
all: programs

# In this order: a file may use the variables of those before it as prerequisites.
include $(patsubst %,mk/%.mk,check api suites hints console example lint sim bench mongodb upgrade docs install deploy)

programs: $(PROGRAMS)
# tests: build the test programs too
tests: $(TESTS) $(PROGRAM_TESTS)

# Every object depends on this stamp, whose content is the profile's flags: change a flag and all is rebuilt.
# -Werror and the choice of linker change no object, so the checks reuse what `make demo` built before mold was installed.
STAMPED_FLAGS := $(subst ','\'',$(filter-out -Werror -fuse-ld=mold,$(CC) $(CPPFLAGS) $(ALL_CFLAGS) $(ALL_LDFLAGS)))
$(O)/flags.stamp: FORCE
	@mkdir -p $(@D)
	@printf '%s\n' '$(STAMPED_FLAGS)' | cmp -s - $@ || printf '%s\n' '$(STAMPED_FLAGS)' > $@

$(O)/%.o: %.c $(O)/flags.stamp
	@mkdir -p $(@D) && echo '  CC $(PROFILE) $<' && $(CCACHE) $(CC) $(CPPFLAGS) $(ALL_CFLAGS) -MMD -MP -c -o $@ $<

# The daemon serves analysis.R, the form templates, the appraisal tools and the style of the reader's page from its own binary.
$(O)/gen/analysis_script.inc: src/export/results/analysis.R
$(O)/gen/form_templates.inc: src/commands/project/templates.json
$(O)/gen/appraisal_tools.inc: src/domain/appraisal/tools.json
$(O)/gen/reader_page_style.inc: src/formats/reader/page.css
$(O)/gen/analysis_script.inc $(O)/gen/form_templates.inc $(O)/gen/appraisal_tools.inc $(O)/gen/reader_page_style.inc:
	@mkdir -p $(@D)
	@od -An -v -tu1 $< | sed 's/[0-9][0-9]*/&,/g' > $@
$(O)/src/export/results/script.o $(patsubst %,$(LINT)/%/src/export/results/script.ok,tidy clang-analyzer): $(O)/gen/analysis_script.inc
$(O)/src/commands/project/templates.o $(patsubst %,$(LINT)/%/src/commands/project/templates.ok,tidy clang-analyzer): $(O)/gen/form_templates.inc
$(O)/src/domain/appraisal/catalogue.o $(LINT)/analyzer/src/domain/appraisal/catalogue.o \
    $(patsubst %,$(LINT)/%/src/domain/appraisal/catalogue.ok,tidy clang-analyzer): $(O)/gen/appraisal_tools.inc
$(O)/src/formats/reader/page.o $(patsubst %,$(LINT)/%/src/formats/reader/page.ok,tidy clang-analyzer): $(O)/gen/reader_page_style.inc

# Every target that compiles or analyses the sources $1, which are given without .c.
compiled-from = $(foreach source,$1,$(O)/$(source).o $(LINT)/analyzer/$(source).o $(LINT)/tidy/$(source).ok $(LINT)/clang-analyzer/$(source).ok)

$(O)/gen/vocabulary.inc: $(VOCABULARY)
	@mkdir -p $(@D)
	@sed -n 's/,$$//; s/^ *"\([A-Z_]*\)":/#define EVD_\1/p' $< > $@
$(call compiled-from,src/domain/analysis/follow_up src/domain/results/control_name): $(O)/gen/vocabulary.inc

$(O)/gen/directories.inc: DEFINITION = \#define EVD_CONSOLE_DIRECTORY "$(if $(IS_RELOCATABLE),../share,$(abspath $(datadir)))/evidenced/console"
$(O)/gen/directories.inc: FORCE
	@mkdir -p $(@D)
	@echo '$(DEFINITION)' | cmp -s - $@ || echo '$(DEFINITION)' > $@
$(call compiled-from,src/api/edge_console): $(O)/gen/directories.inc

# Optimising a test case takes longer than running it. The two warnings give false alarms without optimisation.
$(TESTS:=.o) $(PROGRAM_TESTS:=.o): private CFLAGS += -O0 -U_FORTIFY_SOURCE -Wno-clobbered -Wno-format-nonliteral

$(LIB): $(LIB_OBJS)
	@rm -f $@
	@$(AR) rcs $@ $(LIB_OBJS)

$(CTL): $(CTL_OBJS)
	@rm -f $@
	@$(AR) rcs $@ $(CTL_OBJS)

$(O)/evidenced: $(O)/src/main.o $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(LIB) $(ALL_LIBS)

$(O)/evidencectl: $(O)/src/ctl.o $(CTL) $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(CTL) $(LIB) $(CTL_LIBS)

$(TESTS) $(PROGRAM_TESTS) $(PLANTED_RACE): $(O)/%: $(O)/%.o $(SUPPORT_OBJS) $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(SUPPORT_OBJS) $(TESTED) $(LIB) $(shell $(PKG_CONFIG) --libs check) $(ALL_LIBS)

CTL_TESTS := $(filter $(O)/tests/unit/ctl/%,$(TESTS))
$(CTL_TESTS): $(CTL)
$(CTL_TESTS): TESTED = $(CTL)

$(FAULTFS): tests/support/faultfs.c
	@mkdir -p $(@D)
	$(CC) -std=gnu17 -O2 -Wall -Wextra -Werror -shared -fPIC -o $@ $< -ldl

help:
	@sed -n 's/^## //p' Makefile mk/*.mk

## make clean           remove build/
clean:
	rm -rf $(BUILD)

## make distclean       also remove what configure and npm wrote; a release archive keeps its built console
distclean: clean
	rm -rf config.mk config.log config.status autom4te.cache node_modules $(if $(wildcard .git),$(CONSOLE) $(EXAMPLE))

-include $(LIB_OBJS:.o=.d) $(CTL_OBJS:.o=.d) $(TESTS:%=%.d) $(PROGRAM_TESTS:%=%.d) $(PLANTED_RACE).d $(SUPPORT_OBJS:.o=.d) $(O)/src/main.d $(O)/src/ctl.d
