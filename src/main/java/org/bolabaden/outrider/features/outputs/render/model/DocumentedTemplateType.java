package org.bolabaden.outrider.features.outputs.render.model;

/** A record whose names the authors of templates use. docs/reference/templates.md lists these names. */
public sealed interface DocumentedTemplateType
        permits TemplateModel,
                HaproxyModel,
                Ipv6Model,
                PreservedConfigModel,
                TraefikModel,
                ServiceModel,
                RoutersModel,
                PoolModel,
                ServerModel,
                CacheModel,
                CheckModel,
                TlsModel {}
