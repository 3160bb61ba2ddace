<ivy-module version="2.0">
  <info organisation="org.bolabaden" module="push"/>
  <dependencies>
    <dependency org="io.lettuce" name="lettuce-core" rev="7.9.0.RELEASE" conf="default"/>
  </dependencies>
</ivy-module>
