BINDIR        = $(DESTDIR)$(bindir)
MANDIR        = $(DESTDIR)$(mandir)/man1
COMPLETIONDIR = $(DESTDIR)$(datadir)/bash-completion/completions
DOCDIR        = $(DESTDIR)$(docdir)
SHAREDIR      = $(DESTDIR)$(datadir)/evidenced
# Not libdir: systemd does not search lib64 or a multiarch directory.
UNITDIR       = $(DESTDIR)$(PREFIX)/lib/systemd/system
SYSUSERSDIR   = $(DESTDIR)$(PREFIX)/lib/sysusers.d
UNITS         = evidenced.service evidenced.socket evidenced-backup.service evidenced-backup.timer
BIN_SCRIPTS   = evidenced-local evidenced-setup evidenced-backup
# Installed under their paths in the checkout, so that the links between them work.
DOCUMENTS     = LICENSE README.md CHANGELOG.md CONTRIBUTING.md SECURITY.md deploy/nginx.conf deploy/alerts.yaml \
                deploy/Caddyfile deploy/compose.https.yaml $(wildcard api/openapi*) api/client/README.md tests/load/README.md \
                $(wildcard docs/*/*.* api/problems/*.md examples/*.*)

# In the usual layout, programs find their files relative to themselves. In any other, they are given absolute paths.
IS_RELOCATABLE = $(filter $(abspath $(bindir)/../share),$(abspath $(datadir)))

ifneq ($(filter install install-docs uninstall,$(MAKECMDGOALS)),)
$(foreach name,DESTDIR PREFIX bindir datadir mandir docdir,$(call require-plain-path,$(name)))
endif

.PHONY: install install-docs uninstall

## make install         install below $(DESTDIR)$(PREFIX)
install: programs manual console-if-possible install-docs
	install -d $(BINDIR) $(MANDIR) $(COMPLETIONDIR) $(UNITDIR) $(SYSUSERSDIR)
	install -m 755 $(PROGRAMS) $(BIN_SCRIPTS:%=bin/%) $(BINDIR)
	$(if $(IS_RELOCATABLE),,sed -i 's|^datadir=.*|datadir=$(abspath $(datadir))|' $(BIN_SCRIPTS:%=$(BINDIR)/%))
	sed -i 's|^docdir=.*|docdir=$(abspath $(docdir))|' $(BINDIR)/evidenced-setup
	install -D -m 755 -t $(SHAREDIR) deploy/lock-certificates
	install -D -m 644 -t $(SHAREDIR) api/openapi.yaml deploy/Caddyfile
	install -D -m 644 -t $(SHAREDIR)/examples $(filter-out %.md,$(wildcard examples/*.*))
	test ! -e $(CONSOLE)/index.html || install -D -m 644 -t $(SHAREDIR)/console $$(find $(CONSOLE) -maxdepth 1 -type f)
	rm -rf $(SHAREDIR)/console/chunks
	test ! -e $(CONSOLE)/chunks || install -D -m 644 -t $(SHAREDIR)/console/chunks $(CONSOLE)/chunks/*
	test ! -e $(CONSOLE)/guide || install -D -m 644 -t $(SHAREDIR)/console/guide $(CONSOLE)/guide/*
	for file in $$(find $(EXAMPLE) -type f 2>/dev/null); do install -D -m 644 $$file $(SHAREDIR)/$$file || exit; done
	install -m 644 $(O)/man/evidenced.1 $(O)/man/evidencectl.1 $(MANDIR)
	install -m 644 $(O)/man/evidencectl.bash $(COMPLETIONDIR)/evidencectl
	install -m 644 $(UNITS:%=systemd/%) $(UNITDIR)
	sed -i 's|/usr/local/bin|$(bindir)|' $(UNITDIR)/evidenced.service $(UNITDIR)/evidenced-backup.service
	install -m 644 systemd/evidenced.sysusers $(SYSUSERSDIR)/evidenced.conf

install-docs:
	install -D -m 644 -t $(DOCDIR) systemd/evidenced.conf
	@for file in $(DOCUMENTS); do install -D -m 644 $$file $(DOCDIR)/$$file || exit; done
# Sources are not installed, so a link to one becomes its text and its path.
	@for file in $(filter docs/dev/%.md docs/methods/%.md,$(DOCUMENTS)); do \
	    sed -Ei 's,\[([^]]*)\]\(\.\./\.\./((src|include|tests)/[^)]*\.(c|h|ts))\),\1 (`\2`),g' $(DOCDIR)/$$file || exit; done

# uninstall: remove what install put there
uninstall:
	rm -f $(BINDIR)/evidenced $(BINDIR)/evidencectl $(BIN_SCRIPTS:%=$(BINDIR)/%)
	rm -f $(MANDIR)/evidenced.1 $(MANDIR)/evidencectl.1 $(COMPLETIONDIR)/evidencectl
	rm -f $(UNITS:%=$(UNITDIR)/%) $(SYSUSERSDIR)/evidenced.conf
	rm -rf $(SHAREDIR)
# Unless it has our name, docdir may hold other packages' files.
	$(if $(filter evidenced%,$(notdir $(DOCDIR))),rm -rf $(DOCDIR),rm -f $(addprefix $(DOCDIR)/,evidenced.conf $(DOCUMENTS)))

# Release files, in build/dist. They contain the last commit, not uncommitted changes.

DIST      = $(BUILD)/dist
DIST_NAME = evidenced-$(VERSION)
DIST_TREE = $(DIST)/$(DIST_NAME)

.PHONY: dist deb

# dist: the release tarball, with configure and the built console
dist:
	rm -rf $(DIST) && mkdir -p $(DIST)
	git archive --prefix=$(DIST_NAME)/ HEAD | tar -x -C $(DIST)
	$(MAKE) -C $(DIST_TREE) BUILD=build console example
	cd $(DIST_TREE) && autoconf && rm -rf autom4te.cache build && find . -name node_modules -prune -exec rm -rf {} +
	printf 'evidenced (%s) unstable; urgency=medium\n\n  * See CHANGELOG.md.\n\n -- %s  %s\n' $(VERSION) \
	    "$$(sed -n 's/^Maintainer: //p' debian/control)" "$$(git log -1 --format=%cD)" >$(DIST_TREE)/debian/changelog
	tar -C $(DIST) --sort=name --owner=0 --group=0 --mtime=@$$(git log -1 --format=%ct) -czf $(DIST_TREE).tar.gz $(DIST_NAME)

## make deb             a Debian package for this system, built from the last commit; needs: sh deploy/bootstrap package
deb: dist
	rm -rf $(DIST_TREE) && tar -C $(DIST) -xzf $(DIST_TREE).tar.gz
	cd $(DIST_TREE) && MAKEFLAGS= PROFILE=release BUILD=build dpkg-buildpackage --build=binary --no-sign
