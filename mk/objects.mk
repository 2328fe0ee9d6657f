# How sources become objects: one each, or in the profiles quick and asan one for each unit of several sources.

# Every object depends on this stamp, whose content is the profile's flags: change a flag and all is rebuilt.
# -Werror and the choice of linker change no object, so the checks reuse what `make demo` built before mold was installed.
STAMPED_FLAGS := $(subst ','\'',$(filter-out -Werror -fuse-ld=mold,$(CC) $(CPPFLAGS) $(ALL_CFLAGS) $(ALL_LDFLAGS)))

# Writes the line $1 to the target, unless it is there. The + lets `make -n` see that nothing has changed.
update-with = printf '%s\n' '$1' | cmp -s - $@ || { mkdir -p $(@D) && printf '%s\n' '$1' >$@; }

$(O)/flags.stamp: FORCE
	+@$(call update-with,$(STAMPED_FLAGS))

GENERATED = $(patsubst %,$(O)/gen/%.inc,vocabulary directories version)

$(O)/gen/vocabulary.inc: $(VOCABULARY)
	@mkdir -p $(@D)
	@sed -n 's/,$$//; s/^ *"\([A-Z_]*\)":/#define EVD_\1/p' $< > $@

$(O)/gen/directories.inc: DEFINITION = \#define EVD_CONSOLE_DIRECTORY "$(if $(IS_RELOCATABLE),../share,$(abspath $(datadir)))/evidenced/console"
$(O)/gen/version.inc: DEFINITION = \#define EVD_VERSION "$(VERSION)"
$(O)/gen/directories.inc $(O)/gen/version.inc: FORCE
	+@$(call update-with,$(DEFINITION))

# With relative paths in the debug information, another clone finds these objects in the cache. ccache takes an object's
# inputs from -MD, which includes the libraries' headers, and so need not run the preprocessor.
COMPILER = $(if $(CCACHE),CCACHE_DEPEND=1 $(CCACHE) $(CC) -fdebug-prefix-map="$$PWD"=.,$(CC))

$(O)/%.o: %.c $(O)/flags.stamp | $(GENERATED)
	@mkdir -p $(@D) && echo '  CC $(PROFILE) $<' && $(COMPILER) $(CPPFLAGS) $(ALL_CFLAGS) -MD -MP -c -o $@ $<

# libxlsxwriter's header mentions strncpy, so it must come before banned.h.
XLSX_SRC   = src/export/stream/sheet.c
XLSX_FLAGS = -include xlsxwriter.h
$(O)/$(XLSX_SRC:.c=.o): private override CPPFLAGS := $(XLSX_FLAGS) $(CPPFLAGS)

# Likewise jerror.h, whose macros name strncpy.
JPEG_SRC   = src/synthesis/formats/figures/picture_jpeg.c
JPEG_FLAGS = -include stdio.h -include jpeglib.h -include jerror.h
$(O)/$(JPEG_SRC:.c=.o): private override CPPFLAGS := $(JPEG_FLAGS) $(CPPFLAGS)

# The first two have flags of their own, the third changes with every route, and a test replaces the last at link time.
SINGLE_SRCS = $(XLSX_SRC) $(JPEG_SRC) src/api/description.c src/effects/password_hasher.c

# $(call objects-of,SET): the objects of the sources in SET_SRCS.
ifeq ($(filter $(PROFILE),quick asan),)
objects-of = $($1_SRCS:%.c=$(O)/%.o)
else
objects-of = $(eval include $(O)/units/$1.mk)$($1_UNITS:.c=.o) $(patsubst %.c,$(O)/%.o,$(filter $(SINGLE_SRCS),$($1_SRCS)))

# The folders and their parents are listed too, so that a deleted source leaves its unit.
folders-of = $(sort $(dir $1) $(dir $(patsubst %/,%,$(dir $1))))
.SECONDEXPANSION:
$(O)/units/%.mk: tools/units.awk mk/objects.mk mk/tests.mk $$($$*_SRCS) $$(call folders-of,$$($$*_SRCS))
	@mkdir -p $(@D) && awk -v into=$(@D) -f $< $(filter-out $(SINGLE_SRCS),$($*_SRCS)) >$(@:.mk=.list)
	@sed 's/^/$*_UNITS += /' $(@:.mk=.list) >$@

# If a unit does not compile, its sources are compiled one by one. That reports an error as the other profiles do, and
# gets past a clash with a name in a library's header, which tools/units.awk does not read.
$(O)/units/%.o: $(O)/units/%.c $(O)/flags.stamp | $(GENERATED)
	@echo '  CC $(PROFILE) $*.c and its unit' && \
	if $(COMPILER) $(CPPFLAGS) $(ALL_CFLAGS) -Wno-shadow -iquote $(*D) -MD -MP -c -o $@ $< 2>$(@:.o=.log); then cat $(@:.o=.log) >&2; else \
	    $(CC) $(CPPFLAGS) $(ALL_CFLAGS) -r -nostdlib -o $@ $$(sed -n 's/^#line 1 "\(.*\)"/\1/p' $<) && \
	    $(CC) $(CPPFLAGS) $(ALL_CFLAGS) -w -iquote $(*D) -M -MP -MT $@ -MF $(@:.o=.d) $<; fi
endif
