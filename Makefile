# evidenced: one non-recursive makefile. `make help` lists what it can do.

PREFIX  ?= /usr/local
DESTDIR ?=
PROFILE ?= release
BUILD   ?= build
CACHE   ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/evidenced
JOBS    ?= $(shell nproc)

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

# Not empty if a goal needs the compiler and the libraries.
BUILDS := $(filter-out help clean distclean format format-check arch-check tools-check uninstall,$(or $(MAKECMDGOALS),all))

# mk/libraries names the pkg-config modules, for configure and for the fallback without it.
PKG_CONFIG ?= pkg-config
ifndef PKG_LIBS
MODULES    := $(shell PKG_CONFIG=$(PKG_CONFIG) sh mk/libraries)
PKG_CFLAGS := $(shell $(PKG_CONFIG) --cflags $(MODULES))
PKG_LIBS   := $(shell $(PKG_CONFIG) --libs $(MODULES))
ifeq ($(PKG_LIBS),)
ifneq ($(BUILDS),)
$(error a library is missing; run: sh deploy/bootstrap)
endif
endif
endif
ifneq ($(BUILDS),)
ifeq ($(shell [ "$$($(CC) -dumpversion | cut -d . -f 1)" -ge 16 ] && echo new),)
$(error GCC 16 or later is required; run: sh deploy/bootstrap)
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

# $(call files-in,FOLDERS,NAME): the files at any depth whose names match the pattern NAME.
files-in = $(sort $(shell find $1 -name '$2' ! -name '.*' 2>/dev/null))

VERSION := $(shell cat VERSION)
O       := $(BUILD)/$(PROFILE)
# The profile of a command that has the default $1.
profile-or = $(if $(filter file,$(origin PROFILE)),$1,$(PROFILE))

# What a build depends on outside the clone, as a command that prints it.
TOOLCHAIN = $(CC) -v 2>&1; $(PKG_CONFIG) --modversion $$(sh mk/libraries)

shell-quote = '$(subst ','\'',$1)'

# $(call if-changed,PATTERN,VERSIONS) COMMAND runs a check, unless it has passed with the same contents of all files whose
# paths match PATTERN, and the same output of the command VERSIONS.
if-changed = tools/cached '$(CACHE)/lint' $(call shell-quote,$2; $(call hash-files,$1))
hash-files = find . -regextype posix-extended -regex '.*/(node_modules|dist|\.git)|\./build[^/]*' -prune -o \
             -type f -regex '\./($1)' -print0 | LC_ALL=C sort -z | xargs -0 sha256sum
if-web-changed = $(call if-changed,.*\.([cm]?[jt]sx?|json|yaml)|(web|examples/review|tools/lint|mk)/.*|\.[^/]*,$(NODE) --version)

# A newer compiler's warning must not stop a user's build. The checks set WERROR for every profile.
WERROR  ?= $(if $(filter release,$(PROFILE)),,-Werror)
WARNINGS = -Wall -Wextra $(WERROR) -Wshadow -Wstrict-prototypes -Wmissing-prototypes -Wpointer-arith \
           -Wcast-qual -Wwrite-strings -Wvla -Wformat=2 -Wundef -Wimplicit-fallthrough -Wswitch-enum
override CPPFLAGS += -D_GNU_SOURCE -Iinclude -Isrc -I$(O)/gen --embed-dir=. -include evidenced/base/banned.h
CFLAGS_BASE = -std=gnu23 -pipe -g -fno-common -fstack-protector-strong -fPIE $(WARNINGS)

# A distribution may set another level.
FORTIFY = $(if $(findstring -D_FORTIFY_SOURCE,$(CPPFLAGS) $(CFLAGS)),,-D_FORTIFY_SOURCE=2)

# Undefined behaviour ends the program at once, and ASan prints the stack. UBSAN_TRAP= also describes it, but the descriptions
# are 16 MB that each process relocates and then searches for leaks.
UBSAN_TRAP ?= -fsanitize-undefined-trap-on-error

CFLAGS_release  = -O2 $(FORTIFY)
CFLAGS_quick    = -Og -DEVD_TEST=1
CFLAGS_test     = -O2 $(FORTIFY) -DEVD_TEST=1
CFLAGS_asan     = -O1 -finline-small-functions -DEVD_TEST=1 -fsanitize=address,undefined,float-cast-overflow -fno-sanitize-recover=all $(UBSAN_TRAP) \
                  -fno-omit-frame-pointer
CFLAGS_tsan     = -O1 -DEVD_TEST=1 -fsanitize=thread -fno-omit-frame-pointer
CFLAGS_coverage = -O0 -DEVD_TEST=1 --coverage
CFLAGS_fuzz     = -O1 -DEVD_TEST=1 -fsanitize=address,undefined,fuzzer-no-link -fno-sanitize-recover=undefined -fno-omit-frame-pointer
LDFLAGS_BASE    = -pie -Wl,-z,relro,-z,now -rdynamic
# mold is used only if it links a program. That of Debian 13 cannot read one of GCC 16's linker scripts.
LDFLAGS_test    := $(shell command -v mold >/dev/null && program=$$(mktemp) && \
                       { echo 'int main(void) {}' | $(CC) -x c -fuse-ld=mold -o "$$program" - 2>/dev/null && echo -fuse-ld=mold; \
                         rm -f "$$program"; })
LDFLAGS_quick    = $(LDFLAGS_test)
LDFLAGS_asan     = $(LDFLAGS_test) -fsanitize=address,undefined
LDFLAGS_tsan     = $(LDFLAGS_test) -fsanitize=thread
LDFLAGS_coverage = --coverage
LDFLAGS_fuzz     = -fsanitize=address,undefined
ifeq ($(PROFILE),fuzz)
CC = clang-22
endif
ifneq ($(PROFILE),release)
# Line tables are enough for backtraces and much cheaper to compile and link. For a debugger, pass CFLAGS=-g.
CFLAGS := $(or $(CFLAGS),-g1)
endif
ifeq ($(filter ccache,$(CC)),)
# ccache fails if it cannot write to its directory.
CCACHE := $(shell { directory=$$(ccache -k cache_dir) && mkdir -p "$$directory" && [ -w "$$directory" ] && command -v ccache; } 2>/dev/null)
endif
ifeq ($(filter $(PROFILE),release quick test asan tsan coverage fuzz),)
$(error PROFILE is one of: release quick test asan tsan coverage fuzz)
endif

ALL_CFLAGS = $(CFLAGS_BASE) $(CFLAGS_$(PROFILE)) $(LIBRARY_CFLAGS) $(CFLAGS)
ALL_LDFLAGS = $(LDFLAGS_BASE) $(LDFLAGS_$(PROFILE)) $(LDFLAGS)
# liblinear has no pkg-config module.
ALL_LIBS = $(PKG_LIBS) -llinear -lm -pthread -ldl
# evidencectl loads no more than it uses.
CTL_LIBS = -Wl,--as-needed $(PKG_LIBS) -lm -pthread

LIB_SRCS := $(filter-out src/ctl/% src/ctl.c src/main.c,$(call files-in,src,*.c))
LIB      := $(O)/libevidenced.a
# What only evidencectl is made of.
CTL_SRCS := $(sort $(wildcard src/ctl/*.c))
CTL      := $(O)/libevidencectl.a
PROGRAMS := $(O)/evidenced $(O)/evidencectl
HEADERS  := $(call files-in,include/evidenced,*.h)
# Word lists that the daemon and the console share.
VOCABULARY := src/synthesis/domain/results/vocabulary.json

.DELETE_ON_ERROR:
.SUFFIXES:
.PHONY: all programs clean distclean help FORCE

## make                 build evidenced and evidencectl (PROFILE=release; quick, test, asan, tsan, coverage, fuzz)
all: programs

# In this order: a file may use the variables of those before it as prerequisites.
include $(patsubst %,mk/%.mk,objects tests check api suites hints console example lint sim bench mongodb upgrade docs install deploy)

programs: $(PROGRAMS)

$(LIB): $(call objects-of,LIB)
$(CTL): $(call objects-of,CTL)
$(LIB) $(CTL):
	@rm -f $@
	@$(AR) rcsT $@ $^

$(O)/evidenced: $(O)/src/main.o $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(LIB) $(ALL_LIBS)

$(O)/evidencectl: $(O)/src/ctl.o $(CTL) $(LIB)
	@echo '  LD $(PROFILE) $(@F)'
	@$(CC) $(ALL_LDFLAGS) -o $@ $< $(CTL) $(LIB) $(CTL_LIBS)

help:
	@sed -n 's/^## //p' Makefile mk/*.mk

## make clean           remove build/
clean:
	rm -rf $(BUILD)

## make distclean       also remove what configure and npm wrote; a release archive keeps its built console
distclean: clean
	rm -rf config.mk config.log config.status autom4te.cache node_modules $(if $(wildcard .git),$(CONSOLE) $(EXAMPLE))

# After its build, a check need not read which headers each object depends on.
ifndef IS_BUILT
-include $(shell find $(O) -name '*.d' 2>/dev/null)
endif
